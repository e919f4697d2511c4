# The exporter for a host that runs corosync. docs/container.md says how to build and run it.
ARG BASE=docker.io/library/debian:bookworm-slim
ARG MICROMAMBA=docker.io/mambaorg/micromamba:2

FROM ${MICROMAMBA} AS micromamba

FROM ${BASE} AS build
WORKDIR /src
COPY --from=micromamba /bin/micromamba /usr/local/bin/
COPY deploy/packages deploy/civetweb deploy/toolchain deploy/
RUN deploy/packages build certificates && deploy/civetweb && deploy/toolchain g++ cmake
COPY CMakeLists.txt CMakePresets.json ./
COPY deploy/package deploy/package
COPY docs/runbook.md docs/checks.md docs/
COPY exporter exporter
# Without .git, the build cannot tell a release from another commit.
ARG VERSION
ARG REVISION=unknown
RUN PATH=$(deploy/toolchain g++ cmake) \
    && cmake --preset release -DCOROSYNC_EXPORTER_VERSION="${VERSION:-unknown}" \
       -DCOROSYNC_EXPORTER_REVISION="$REVISION" \
    && cmake --build --preset release --target corosync-exporter \
    && strip build/release/exporter/corosync-exporter

FROM ${BASE}
# Only the libraries that the program needs.
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
       libcfg7 libcmap4 libqb100 libquorum5 libssl3 libvotequorum8 libyaml-0-2 zlib1g \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/cache/debconf/*-old /var/log/*
COPY --from=build /src/build/release/exporter/corosync-exporter /usr/bin/
# The program contains libraries whose licences demand these notices.
COPY --from=build /src/build/release/package/copyright /usr/share/doc/prometheus-corosync-exporter/

ARG REVISION=unknown
ARG HOMEPAGE=""
LABEL org.opencontainers.image.title="corosync-exporter" \
      org.opencontainers.image.description="Prometheus exporter for Corosync's quorum" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.source="$HOMEPAGE" \
      org.opencontainers.image.revision="$REVISION"

# The record. A new volume gets the mode of this directory, which lets any uid of --user write.
ENV STATE_DIRECTORY=/var/lib/corosync-exporter
RUN install -d -m 1777 "$STATE_DIRECTORY"
VOLUME /var/lib/corosync-exporter

# With this, the exporter says what its container may lack, under any engine.
ENV container=oci

# A uid without a name. Corosync identifies users by uid, so no user of the host may have it.
USER 10056:10056
EXPOSE 10056
# --healthy needs the exporter's flags, so this reads them from process 1 of the container.
HEALTHCHECK --interval=30s --timeout=5s --start-period=5s CMD ["bash", "-c", \
    "mapfile -d '' -t exporter </proc/1/cmdline && exec \"${exporter[@]}\" --healthy"]
ENTRYPOINT ["/usr/bin/corosync-exporter"]
