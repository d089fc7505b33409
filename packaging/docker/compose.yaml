# One server of ProxPanel: docs/install-docker.md. All containers use the network of the host. So the other server, the routers and
# the host's firewall see the real addresses.
x-common: &common
  network_mode: host
  restart: unless-stopped
  # Ends processes that have lost their parent.
  init: true
  cap_drop: [ALL]
  logging:
    driver: json-file
    options: { max-size: 20m, max-file: '5' }

services:
  proxpanel-db:
    <<: *common
    container_name: proxpanel-db
    image: proxpanel-db:@DATABASE_VERSION@
    build: { context: ., target: db }
    security_opt: ['no-new-privileges:true']
    shm_size: 1g
    # PostgreSQL sends everything to the other server before it ends.
    stop_grace_period: 5m
    volumes:
      - database:/var/lib/postgresql
      - database-agent:/var/lib/proxpanel-db
      - scripts:/var/lib/proxpanel-scripts:ro

  proxpanel-redis:
    <<: *common
    container_name: proxpanel-redis
    image: proxpanel-redis:@REDIS_VERSION@
    build: { context: ., target: redis }
    security_opt: ['no-new-privileges:true']
    stop_grace_period: 1m
    volumes:
      - redis:/var/lib/redis
      - redis-password:/var/lib/proxpanel-redis

  # The BFF and the page.
  proxpanel-api:
    <<: *common
    container_name: proxpanel-api
    image: proxpanel-api:@VERSION@
    build: { context: ., target: api }
    cap_add: [NET_BIND_SERVICE]
    read_only: true
    tmpfs: /tmp
    # Longer than a lease that was extended for a restart.
    stop_grace_period: 150s
    # docker stops the panel first.
    depends_on: [proxpanel-db, proxpanel-redis]
    volumes:
      - panel:/var/lib/proxpanel
      - /etc/proxpanel/hooks.d:/etc/proxpanel-hooks:ro
      # certbot's --webroot. docker creates it for root.
      - /var/lib/proxpanel-acme:/var/lib/proxpanel-acme:ro
      # Only links. They tell the panel whether the host's backup timer is enabled.
      - /etc/systemd/system/timers.target.wants:/etc/proxpanel-timers:ro
      - scripts:/var/lib/proxpanel-scripts
      - radius:/var/lib/proxpanel-radius
      - database-agent:/var/lib/proxpanel-db:ro
      - redis-password:/var/lib/proxpanel-redis:ro

  proxpanel-radius:
    <<: *common
    container_name: proxpanel-radius
    image: proxpanel-radius:@RADIUS_VERSION@
    build: { context: ., target: radius }
    security_opt: ['no-new-privileges:true']
    read_only: true
    volumes:
      - radius:/var/lib/proxpanel-radius

volumes:
  database:
  database-agent:
  panel:
  radius:
  redis:
  redis-password:
  scripts:
