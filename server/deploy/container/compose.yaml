# Three secured nodes on one machine. docs/install.md has the commands that write the files in secured.
x-node: &node
  image: rollcall
  # Who owns the files in secured. Group 0 may write the volumes.
  user: "${ROLLCALL_USER:-10001}:0"
  read_only: true
  tmpfs:
    - /tmp
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  mem_limit: 1g
  restart: unless-stopped
  # Twice shutdown.grace, and 40 s for the log of persistent entries.
  stop_grace_period: 60s

# The data volumes need the long syntax, because Compose reads a:/var as a path on a Windows drive.
services:
  a:
    <<: *node
    ports:
      - "8761:8761"
    volumes:
      - ./secured/a:/etc/rollcall:ro
      - { type: volume, source: a, target: /var/lib/rollcall }
  b:
    <<: *node
    ports:
      - "8762:8761"
    volumes:
      - ./secured/b:/etc/rollcall:ro
      - { type: volume, source: b, target: /var/lib/rollcall }
  c:
    <<: *node
    ports:
      - "8763:8761"
    volumes:
      - ./secured/c:/etc/rollcall:ro
      - { type: volume, source: c, target: /var/lib/rollcall }

volumes:
  a:
  b:
  c:
