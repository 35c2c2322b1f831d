# Decides by the generated ACLs in data.rules, as Kafka's StandardAuthorizer would.
package kafka

default allow := false

resource := input.action.resourcePattern

on_resource contains acl if {
	some acl in data.rules.acls
	acl.resourceType == resource.resourceType
	names_resource(acl)
}

names_resource(acl) if {
	acl.patternType == "LITERAL"
	acl.resourceName in {"*", resource.name}
}

names_resource(acl) if {
	acl.patternType == "PREFIXED"
	startswith(resource.name, acl.resourceName)
}

operations(permission) := {acl.operation |
	some acl in on_resource
	acl.permissionType == permission
	acl.principal in {"User:*", concat(":", ["User", input.requestContext.principal.name])}
	acl.host in {"*", trim_prefix(input.requestContext.clientAddress, "/")}
}

implying := {"DESCRIBE": {"READ", "WRITE", "DELETE", "ALTER"}, "DESCRIBE_CONFIGS": {"ALTER_CONFIGS"}}

allow if {
	exact := {"ALL", input.action.operation}
	count(operations("DENY") & exact) == 0
	count(operations("ALLOW") & (exact | object.get(implying, input.action.operation, set()))) > 0
}

allow if {
	data.rules.allowsEveryone
	count(on_resource) == 0
}
