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
    - FIELD_NO_DELETE_UNLESS_NUMBER_RESERVED
    - ENUM_VALUE_NO_DELETE_UNLESS_NUMBER_RESERVED
  # A release may remove what test/golden-data/removed-names.txt lists. Another test checks that.
  except:
    - FIELD_NO_DELETE
    - ENUM_VALUE_NO_DELETE
    - MESSAGE_NO_DELETE
    - ENUM_NO_DELETE
