version: v2
modules:
  - path: .
lint:
  use:
    - STANDARD
  # The two standard services of gRPC have names and shapes that are not ours to choose.
  ignore:
    - grpc
breaking:
  use:
    - FILE
