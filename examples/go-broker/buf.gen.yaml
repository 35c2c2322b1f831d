# Generates gen/ from the published .proto files: `node generate.mjs` beside this file. The plugins are pinned in go.mod.
version: v2
managed:
  enabled: true
  override:
    # The .proto files name no Go package: where generated code lives is the business of who generates it.
    - file_option: go_package_prefix
      value: example.com/quorate/go-broker/gen
inputs:
  - directory: ../../proto
    types:
      - quorate.v1.AdminService.DescribeCluster
      - quorate.v1.BrokerService
      - quorate.v1.Error
      # buf leaves out a file unless this list names one of its types.
      - quorate.v1.Record
plugins:
  - local: [go, tool, protoc-gen-go]
    out: gen
    opt: paths=source_relative
  - local: [go, tool, protoc-gen-go-grpc]
    out: gen
    opt: paths=source_relative
