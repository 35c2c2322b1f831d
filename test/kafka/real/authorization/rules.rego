package kafka

default allow := false

user := input.requestContext.principal.name if input.requestContext.principal.principalType == "Staff"

resource := input.action.resourcePattern

# The nodes are no super users.
allow if user == "node"

allow if {
	user == "operator"
	resource.resourceType == "CLUSTER"
	input.action.operation != "CLUSTER_ACTION"
}

allow if {
	user == "alice"
	regex.match(`^(User:)?alice-`, resource.name)
}

# He may change topics, but not see them.
allow if {
	user == "bob"
	resource.resourceType == "TOPIC"
	not startswith(input.action.operation, "DESCRIBE")
}
