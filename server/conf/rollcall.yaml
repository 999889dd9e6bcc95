# Settings of this node. Remove the # in front of those that you change; bin/rollcall reads this file at the start.
# `bin/rollcall help settings` lists all settings, and `bin/rollcall config` prints the values in force.
# Relative paths start at the working directory. `bin/rollcall init` writes the files and a configuration that names them.

# The permanent name of this node, different at each node of a cluster.
#name: a

# Where the node listens. Without these lines only this machine reaches it, at port 8761.
#bind: 0.0.0.0
#port: 8761

# An address that others reach needs a certificate and a list of who may do what.
#tls.key-file: key.pem
#tls.certificates-file: certificate.pem
#access.file: access

# A cluster: all its nodes, the CA of their certificates, and the secret that they share.
#peers: https://10.0.0.5:8761,https://10.0.0.6:8761,https://10.0.0.7:8761
#tls.trusted-file: trusted.pem
#cluster-secret-file: cluster-secret

# Persistent entries: a local disk, and the nodes that store them, each with the address of its Raft port.
#data-dir: /var/lib/rollcall
#raft.members: a@10.0.0.5:9761,b@10.0.0.6:9761,c@10.0.0.7:9761
#raft.tls-key-file: raft-key.pem
#raft.tls-certificates-file: raft-certificate.pem
#raft.tls-trusted-file: raft-trusted.pem

# Eureka servers to replicate with, for example during a migration.
#eureka-peers: http://eureka-1:8761/eureka/,http://eureka-2:8761/eureka/

# How long requests in flight may take to finish when the node stops.
#shutdown.grace: 10s
#log.level: info
