# What is installed, and the packages that are made of it:
#
#   deploy/deb
#   deploy/portable --packages    (the RPM, the tar archive, and the .deb for Ubuntu and arm64)
#
# The same commit gives the same bytes of the .deb, wherever and whenever it is made, under the same
# umask: times are those of the commit, or what SOURCE_DATE_EPOCH says, and compilers name no directory
# of this machine.

set(package prometheus-corosync-exporter)
set(generated ${CMAKE_CURRENT_BINARY_DIR}/package)
set(COROSYNC_EXPORTER_CONTACT "$ENV{COROSYNC_EXPORTER_CONTACT}" CACHE STRING
  "Who answers for the packages, and gets reports of vulnerabilities: NAME <ADDRESS>; empty: nobody")
set(COROSYNC_EXPORTER_HOMEPAGE "$ENV{COROSYNC_EXPORTER_HOMEPAGE}" CACHE STRING "The project's address; empty: none")
set(COROSYNC_EXPORTER_SITE "$ENV{COROSYNC_EXPORTER_SITE}" CACHE STRING
  "The address of the site of deploy/repository, for the alerts' links to the runbook; empty: none")

# Two builds of a release must not have the same name and version.
set(deb_version ${COROSYNC_EXPORTER_VERSION})
if(COROSYNC_EXPORTER_PORTABLE)
  string(APPEND deb_version +portable)
endif()

set(epoch $ENV{SOURCE_DATE_EPOCH})
if(NOT epoch)
  execute_process(COMMAND git -c safe.directory=* log -1 --format=%ct WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
                  OUTPUT_VARIABLE epoch OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(epoch)
  set(ENV{SOURCE_DATE_EPOCH} ${epoch}) # string(TIMESTAMP) heeds it
endif()
string(TIMESTAMP DATE %Y-%m-%d UTC)
string(TIMESTAMP CHANGELOG_DATE "%a, %d %b %Y %H:%M:%S +0000" UTC)
string(TIMESTAMP RPM_DATE "%a %b %d %Y" UTC)

set(security ${PROJECT_SOURCE_DIR}/SECURITY.md)
if(COROSYNC_EXPORTER_CONTACT)
  set(CPACK_PACKAGE_CONTACT "${COROSYNC_EXPORTER_CONTACT}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${security})
  file(READ ${security} text)
  string(REPLACE "those from whom you got the software" "**${COROSYNC_EXPORTER_CONTACT}**" text "${text}")
  set(security ${generated}/SECURITY.md)
  file(WRITE ${security} "${text}")
else()
  # A Debian package must have an address. Mail cannot be sent to this one (RFC 2606).
  set(CPACK_PACKAGE_CONTACT "No contact address <nobody@corosync-exporter.invalid>")
endif()
string(REPLACE % %% rpm_contact "${CPACK_PACKAGE_CONTACT}") # % begins a macro

# ---- What is made for it ------------------------------------------------------------------------

configure_file(${CMAKE_CURRENT_LIST_DIR}/corosync-exporter.8.in ${generated}/corosync-exporter.8.in @ONLY)
configure_file(${CMAKE_CURRENT_LIST_DIR}/changelog.in ${generated}/changelog @ONLY)
configure_file(${CMAKE_CURRENT_LIST_DIR}/rpm-changelog.in ${generated}/rpm-changelog @ONLY)
configure_file(${CMAKE_CURRENT_LIST_DIR}/prepare.cmake.in ${generated}/prepare.cmake @ONLY)
configure_file(${CMAKE_CURRENT_LIST_DIR}/config.cmake.in ${generated}/config.cmake @ONLY)

add_custom_command(
  OUTPUT ${generated}/corosync-exporter.8
  COMMAND corosync-exporter --help > ${generated}/help
  COMMAND ${CMAKE_CURRENT_LIST_DIR}/manual ${generated}/corosync-exporter.8.in
    < ${generated}/help > ${generated}/corosync-exporter.8
  DEPENDS corosync-exporter ${CMAKE_CURRENT_LIST_DIR}/manual ${generated}/corosync-exporter.8.in
  VERBATIM)

# gzip -n: without the name and time of what it packs.
function(add_gzipped name from)
  add_custom_command(
    OUTPUT ${generated}/${name}.gz
    COMMAND gzip -9n < ${from} > ${generated}/${name}.gz
    DEPENDS ${from}
    VERBATIM)
endfunction()
add_gzipped(corosync-exporter.8 ${generated}/corosync-exporter.8)
add_gzipped(changelog ${generated}/changelog) # Debian's, by its name and form
add_gzipped(CHANGELOG.md ${PROJECT_SOURCE_DIR}/CHANGELOG.md)
set(link_to_changelog README.md docs/container.md docs/upgrade.md)
file(MAKE_DIRECTORY ${generated}/docs)
foreach(document IN LISTS link_to_changelog)
  add_custom_command( # as the changelog is packed
    OUTPUT ${generated}/${document}
    COMMAND sed -E [=[s/(\]\([./]*CHANGELOG\.md)[^)]*/\1.gz/]=] ${PROJECT_SOURCE_DIR}/${document}
      > ${generated}/${document}
    DEPENDS ${PROJECT_SOURCE_DIR}/${document}
    VERBATIM)
endforeach()
list(TRANSFORM link_to_changelog PREPEND ${generated}/)
add_custom_command( # without its links to the sources, which are not installed
  OUTPUT ${generated}/ARCHITECTURE.md
  COMMAND sed -E [=[s#\[[a-z_/.]+\]\(((exporter|tests)/[^)]+)\)#\1#g]=] ${PROJECT_SOURCE_DIR}/ARCHITECTURE.md
    > ${generated}/ARCHITECTURE.md
  DEPENDS ${PROJECT_SOURCE_DIR}/ARCHITECTURE.md
  VERBATIM)
file(READ ${CMAKE_CURRENT_LIST_DIR}/copyright copyright)
if(COROSYNC_EXPORTER_PORTABLE)
  file(READ ${CMAKE_CURRENT_LIST_DIR}/copyright-portable more)
  string(APPEND copyright "\n${more}")
endif()
file(WRITE ${generated}/copyright "${copyright}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
  ${CMAKE_CURRENT_LIST_DIR}/copyright ${CMAKE_CURRENT_LIST_DIR}/copyright-portable)

set(rules corosync.recording.rules.yml corosync.alerts.rules.yml basic.rules.yml)
list(TRANSFORM rules PREPEND ${PROJECT_SOURCE_DIR}/deploy/prometheus/ OUTPUT_VARIABLE rule_sources)
list(TRANSFORM rules PREPEND ${generated}/)
set(runbook "")
if(COROSYNC_EXPORTER_SITE)
  string(REGEX REPLACE "/$" "" site ${COROSYNC_EXPORTER_SITE})
  set(runbook --runbook-url ${site}/runbook.html)
endif()
add_custom_command(
  OUTPUT ${rules}
  COMMAND ${PROJECT_SOURCE_DIR}/deploy/prometheus/configure ${runbook} ${generated}
  COMMAND ${PROJECT_SOURCE_DIR}/deploy/prometheus/configure --basic ${runbook} ${generated}
  DEPENDS ${PROJECT_SOURCE_DIR}/deploy/prometheus/configure ${rule_sources}
  VERBATIM)

set(console ${generated}/corosync-runbook.html)
set(console_sources deploy/package/runbook-console docs/runbook.md docs/checks.md
  exporter/status/runbook.cmake exporter/status/runbook.html exporter/status/common.css)
list(TRANSFORM console_sources PREPEND ${PROJECT_SOURCE_DIR}/)
add_custom_command(
  OUTPUT ${console}
  COMMAND env CMAKE=${CMAKE_COMMAND} ${CMAKE_CURRENT_LIST_DIR}/runbook-console ${COROSYNC_EXPORTER_VERSION} ${console}
  DEPENDS ${console_sources}
  VERBATIM)

add_custom_target(package_files ALL DEPENDS ${link_to_changelog} ${generated}/ARCHITECTURE.md ${rules} ${console}
  ${generated}/corosync-exporter.8.gz ${generated}/changelog.gz ${generated}/CHANGELOG.md.gz)

# ---- Where it goes ------------------------------------------------------------------------------

set(doc ${CMAKE_INSTALL_DOCDIR})
include(GNUInstallDirs)
if(NOT doc) # the default has the name of the project
  set(doc ${CMAKE_INSTALL_DATAROOTDIR}/doc/${package})
endif()
set(data ${CMAKE_INSTALL_DATADIR}/${package})
set(units lib/systemd/system) # not in LIBDIR: systemd looks only here

configure_file(${CMAKE_CURRENT_LIST_DIR}/program.cmake.in ${generated}/program.cmake.in @ONLY)
file(GENERATE OUTPUT ${generated}/program-$<CONFIG>.cmake INPUT ${generated}/program.cmake.in)
install(SCRIPT ${generated}/program-$<CONFIG>.cmake) # the first step, because it may refuse
install(TARGETS corosync-exporter DESTINATION ${CMAKE_INSTALL_BINDIR})
install(FILES deploy/systemd/${package}-order.target DESTINATION ${units})
install(FILES deploy/systemd/${package}.sysusers DESTINATION lib/sysusers.d RENAME ${package}.conf)
install(PROGRAMS deploy/package/corosync-access DESTINATION ${data})
install(FILES deploy/status.schema.json DESTINATION ${data})
install(DIRECTORY deploy/prometheus/ DESTINATION ${data}/prometheus PATTERN README.md EXCLUDE
  PATTERN configure EXCLUDE PATTERN operator EXCLUDE PATTERN corosync.*.rules.yml EXCLUDE PATTERN basic.rules.yml EXCLUDE)
install(FILES ${rules} DESTINATION ${data}/prometheus)
install(FILES ${console} DESTINATION ${data}/prometheus/templates) # elsewhere, lintian takes it for a document
install(PROGRAMS deploy/prometheus/configure deploy/prometheus/operator DESTINATION ${data}/prometheus)
install(FILES dashboards/corosync-cluster.json dashboards/corosync-fleet.json DESTINATION ${data}/dashboards)
install(FILES ${generated}/corosync-exporter.8.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man8)
install(FILES ${generated}/copyright ${generated}/changelog.gz ${generated}/CHANGELOG.md.gz DESTINATION ${doc})

# The documents lie as in the source, so that their links hold.
install(FILES ${generated}/README.md ${generated}/ARCHITECTURE.md CONTRIBUTING.md HACKING.md
  ${security} Dockerfile DESTINATION ${doc})
install(DIRECTORY docs DESTINATION ${doc} PATTERN container.md EXCLUDE PATTERN upgrade.md EXCLUDE)
install(FILES ${generated}/docs/container.md ${generated}/docs/upgrade.md DESTINATION ${doc}/docs)
install(FILES dashboards/README.md DESTINATION ${doc}/dashboards)
install(FILES deploy/prometheus/README.md DESTINATION ${doc}/deploy/prometheus)
install(FILES deploy/compose.yaml DESTINATION ${doc}/deploy)
install(DIRECTORY deploy/grafana DESTINATION ${doc}/deploy)
install(FILES deploy/ansible/reboot.yml DESTINATION ${doc}/deploy/ansible)

configure_file(${CMAKE_CURRENT_LIST_DIR}/prefix.cmake.in ${generated}/prefix.cmake @ONLY)
install(SCRIPT ${generated}/prefix.cmake)

# ---- The packages -------------------------------------------------------------------------------

set(CPACK_PACKAGE_NAME ${package})
set(CPACK_PACKAGE_VERSION ${COROSYNC_EXPORTER_VERSION})
if(COROSYNC_EXPORTER_HOMEPAGE)
  set(CPACK_DEBIAN_PACKAGE_HOMEPAGE ${COROSYNC_EXPORTER_HOMEPAGE})
  set(CPACK_RPM_PACKAGE_URL ${COROSYNC_EXPORTER_HOMEPAGE})
endif()
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Prometheus exporter for Corosync's quorum")
set(CPACK_PACKAGE_DESCRIPTION
"Subscribes to the corosync of its node and serves metrics of quorum, members,
votes, links and the totem protocol, with a status page. While connected, it
counts every change of quorum and membership, however short, and a scrape costs
corosync nothing.
.
The service runs as its own user. The package gives this user access to
corosync, which grants access to all or nothing.")
string(REPLACE "\n.\n" "\n\n" CPACK_RPM_PACKAGE_DESCRIPTION "${CPACK_PACKAGE_DESCRIPTION}")
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_SET_DESTDIR ON) # for what goes into /etc
set(CPACK_PRE_BUILD_SCRIPTS ${generated}/prepare.cmake)
set(CPACK_PROJECT_CONFIG_FILE ${generated}/config.cmake)

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS
  "procps" # /bin/kill, of the service's ExecReload=
  "systemd | systemd-standalone-sysusers | systemd-sysusers")
list(JOIN CPACK_DEBIAN_PACKAGE_DEPENDS ", " CPACK_DEBIAN_PACKAGE_DEPENDS)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS curl) # for corosync-exporter-may-stop; the service does not need it
# Not recommended: apt would install corosync on a wrong host, and start it as a cluster of one node.
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "corosync, prometheus")
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA postinst prerm postrm conffiles)
list(TRANSFORM CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA PREPEND ${CMAKE_CURRENT_LIST_DIR}/)

set(CPACK_RPM_FILE_NAME RPM-DEFAULT)
set(CPACK_RPM_PACKAGE_LICENSE
  "Apache-2.0 AND MIT AND Zlib AND BSD-3-Clause AND BSL-1.0 AND GPL-3.0-or-later WITH GCC-exception-3.1")
set(CPACK_RPM_PACKAGE_GROUP Unspecified)
set(CPACK_RPM_PACKAGE_VENDOR "The corosync-exporter authors")
set(CPACK_RPM_SPEC_MORE_DEFINE "Packager: ${rpm_contact}") # CPack has no variable for it
set(CPACK_RPM_CHANGELOG_FILE ${generated}/rpm-changelog)
set(CPACK_PACKAGE_RELOCATABLE OFF)
set(CPACK_RPM_PACKAGE_REQUIRES "systemd, curl")
set(CPACK_RPM_USER_FILELIST "%config(noreplace) /etc/default/${package}")
set(CPACK_RPM_EXCLUDE_FROM_AUTO_FILELIST_ADDITION
  /etc /etc/default /etc/corosync /usr/lib /usr/lib/systemd /usr/lib/systemd/system /usr/lib/sysusers.d
  /usr/share/doc /usr/share/man /usr/share/man/man8)
set(CPACK_RPM_POST_INSTALL_SCRIPT_FILE ${CMAKE_CURRENT_LIST_DIR}/rpm-post)
set(CPACK_RPM_PRE_UNINSTALL_SCRIPT_FILE ${CMAKE_CURRENT_LIST_DIR}/rpm-preun)
set(CPACK_RPM_POST_UNINSTALL_SCRIPT_FILE ${CMAKE_CURRENT_LIST_DIR}/rpm-postun)

if(COROSYNC_EXPORTER_PORTABLE)
  include(${CMAKE_CURRENT_LIST_DIR}/portable.cmake)
endif()

include(CPack)
