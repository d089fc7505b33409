# The images of one server, for compose.yaml. build.sh puts the files of each image into a directory with its name.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS base
ENV DEBIAN_FRONTEND=noninteractive
# The images share volumes, so the accounts have the same numbers in all of them. The panel reads the files that the others make.
RUN useradd --uid 7001 --user-group --home-dir /var/lib/proxpanel proxpanel \
    && useradd --uid 7002 --user-group --home-dir /var/lib/postgresql postgres \
    && useradd --uid 7003 --user-group --home-dir /var/lib/redis redis \
    && install --directory --owner=proxpanel --group=proxpanel --mode=0700 /var/lib/proxpanel \
    && install --directory --owner=proxpanel --group=postgres --mode=2750 /var/lib/proxpanel-scripts \
    && install --directory --owner=postgres --group=proxpanel --mode=2750 /var/lib/proxpanel-db \
    && install --directory --owner=redis --group=proxpanel --mode=2750 /var/lib/proxpanel-redis

FROM base AS redis
RUN apt-get update \
    && apt-get install --yes --no-install-recommends redis-server \
    && rm -rf /var/lib/apt/lists/*
COPY redis/ /
USER redis
HEALTHCHECK --interval=30s --timeout=30s CMD ["/usr/lib/proxpanel/check-redis"]
CMD ["/usr/lib/proxpanel/start-redis"]

# After Debian 12, former names of time zones, such as Asia/Calcutta, are in tzdata-legacy.
FROM base AS db
RUN apt-get update \
    && apt-get install --yes --no-install-recommends postgresql-common \
    && sed -i 's/^#*create_main_cluster.*/create_main_cluster = false/' /etc/postgresql-common/createcluster.conf \
    && apt-get install --yes --no-install-recommends curl postgresql-15 procps \
    && apt-get satisfy --yes --no-install-recommends 'tzdata-legacy | tzdata-bookworm' \
    && rm -rf /var/lib/apt/lists/* /etc/postgresql \
    && ln -s /var/lib/postgresql/etc /etc/postgresql \
    && install --directory --owner=postgres --group=postgres --mode=0755 /var/lib/postgresql
COPY db/ /
USER postgres
HEALTHCHECK --interval=30s --timeout=60s --retries=10 CMD ["pg_isready", "--quiet", "--timeout=50"]
CMD ["/usr/lib/proxpanel/start-database"]

# FreeRADIUS runs as the panel's user, who writes its configuration. It sees nothing else of the panel.
FROM base AS radius
RUN apt-get update \
    && apt-get install --yes --no-install-recommends freeradius freeradius-postgresql freeradius-utils \
    && rm -rf /var/lib/apt/lists/* \
    && install --directory --owner=proxpanel --group=proxpanel --mode=0700 /var/lib/proxpanel-radius
COPY radius/ /
USER proxpanel
HEALTHCHECK --interval=30s --timeout=30s \
  CMD cd /var/lib/proxpanel-radius && { [ ! -e configuration ] || [ -e configuration/off ] || pidof freeradius; }
CMD ["/usr/lib/proxpanel/start-radius"]

FROM base AS api
# Docker gives a user other than root no capabilities. This copy of setpriv may pass on the one for the ports 80 and 443.
# The Node of nodejs.org needs libatomic1.
RUN apt-get update \
    && apt-get install --yes --no-install-recommends bind9-dnsutils libatomic1 libcap2-bin \
    && install -D --mode=0755 /usr/bin/setpriv /usr/lib/proxpanel/bin/setpriv-for-ports \
    && setcap cap_net_bind_service=p /usr/lib/proxpanel/bin/setpriv-for-ports \
    && apt-get purge --yes --auto-remove libcap2-bin \
    && rm -rf /var/lib/apt/lists/* \
    && install --directory --owner=proxpanel --group=proxpanel --mode=0700 /var/lib/proxpanel-radius \
    && ln -s /var/lib/proxpanel/etc /etc/proxpanel \
    && ln -s /var/lib/proxpanel-db/agent.sock /run/proxpanel-agent.sock
COPY api/ /
# Not in /etc/proxpanel, which the panel's user owns here. The example hook needs bind9-dnsutils.
ENV HOOKS_DIR=/etc/proxpanel-hooks
# Node stores the compiled program here, so the next command is faster.
ENV NODE_COMPILE_CACHE=/tmp/compile-cache
USER proxpanel
HEALTHCHECK --interval=30s --timeout=30s --start-period=60s CMD ["/usr/lib/proxpanel/check-panel"]
CMD ["/usr/lib/proxpanel/start-panel"]
