# The packages of the portable program: one RPM for RHEL, SLES and their relatives, one .deb for Ubuntu and Debian,
# and a tar archive. Included by package.cmake. The same commit gives the same bytes.

install(FILES LICENSE DESTINATION ${doc}) # only Debian has it in /usr/share/common-licenses

set(CPACK_RPM_PACKAGE_ARCHITECTURE ${CMAKE_SYSTEM_PROCESSOR})
# rpm cannot see the libraries that the program loads by itself. They are named by their files, because each
# distribution has other names for their packages. libcfg and libqb have other numbers on some.
foreach(library IN ITEMS libquorum.so.5 libvotequorum.so.8 libcmap.so.4)
  string(APPEND CPACK_RPM_PACKAGE_REQUIRES ", ${library}()(64bit)")
endforeach()
# xz, because the rpm of SLES 15 may not know zstd.
set(CPACK_RPM_COMPRESSION_TYPE xz)
string(APPEND CPACK_RPM_SPEC_MORE_DEFINE "
%define __os_install_post %{nil}
%define _build_id_links none
%define _buildhost localhost
%define use_source_date_epoch_as_buildtime 1
%define clamp_mtime_to_source_date_epoch 1")

string(REPLACE x86_64 amd64 architecture ${CMAKE_SYSTEM_PROCESSOR})
string(REPLACE aarch64 arm64 architecture ${architecture})

set(CPACK_DEBIAN_PACKAGE_VERSION ${deb_version})
set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE ${architecture})
# dpkg-shlibdeps would name the versions of this machine, and would miss the libraries that the program loads by itself.
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS OFF)
string(APPEND CPACK_DEBIAN_PACKAGE_DEPENDS
  ", libc6 (>= 2.28), libcfg7, libcmap4, libcrypt1, libquorum5, libvotequorum8")

add_custom_target(archive
  COMMAND ${CMAKE_CURRENT_LIST_DIR}/archive ${CMAKE_CURRENT_BINARY_DIR} "${epoch}"
    ${generated}/corosync-exporter-${COROSYNC_EXPORTER_VERSION}.linux-${architecture}.tar.gz
  DEPENDS corosync-exporter package_files
  VERBATIM)
