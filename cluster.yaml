# A Quorate cluster of three controllers on one machine. It works as it is.
# docs/settings.md has all other keys. `quorate config show` prints each value, and where it comes from.

# The first voters. Three survive the loss of one, and five the loss of two.
controllers:
  - id: 1 # unique among all controllers and brokers
    dir: data/controller-1 # for the metadata log; a relative path starts at the directory of this file
    listeners:
      QUORATE: 127.0.0.1:19091 # for other controllers, brokers and the command line
    # The address of the console, the metrics and the probes.
    # http: 127.0.0.1:19291
  - id: 2
    dir: data/controller-2
    listeners:
      QUORATE: 127.0.0.1:19092
  - id: 3
    dir: data/controller-3
    listeners:
      QUORATE: 127.0.0.1:19093

# For new topics.
defaults:
  replicationFactor: 3
  minInsyncReplicas: 2

# A broker that sends no heartbeat for this long is fenced.
# timers: { brokerSessionTimeoutMs: 6000 }

# No client can delete or empty these topics.
# policies: { protectedTopics: [__consumer_offsets, 'payments-*'] }

# With this file, nothing is encrypted, and every client may do everything. docs/roles.md shows how to change that.
