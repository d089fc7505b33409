# Debian 12 with Node 26, npm and git, for the dev container and for GitHub Actions. Each command installs the rest.
FROM node:26-bookworm
# The integration tier also needs PostgreSQL 18, which Debian 12 lacks. micromamba gets it from conda-forge.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
# The checkout belongs to a user of the host. Without this, git refuses to read it, and the build gets no version.
RUN git config --system safe.directory '*'
