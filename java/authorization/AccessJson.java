package quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import java.util.function.Function;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.*;

/** Reads and writes the JSON of these services, above all ACLs. In a filter, null matches anything. */
final class AccessJson {
  static Map<String, Object> map(Object... namesAndValues) {
    Map<String, Object> map = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) map.put((String) namesAndValues[i], namesAndValues[i + 1]);
    return map;
  }

  static <A, B> List<B> each(Iterable<? extends A> items, Function<A, B> convert) {
    List<B> converted = new ArrayList<>();
    for (A item : items) converted.add(convert.apply(item));
    return converted;
  }

  static AclBindingFilter readFilter(JsonNode acl) {
    return new AclBindingFilter(
        new ResourcePatternFilter(
            ResourceType.valueOf(acl.get("resourceType").asText("ANY")),
            acl.get("resourceName").textValue(),
            PatternType.valueOf(acl.get("patternType").asText("ANY"))),
        new AccessControlEntryFilter(
            acl.get("principal").textValue(),
            acl.get("host").textValue(),
            AclOperation.valueOf(acl.get("operation").asText("ANY")),
            AclPermissionType.valueOf(acl.get("permissionType").asText("ANY"))));
  }

  static AclBinding readAcl(JsonNode acl) {
    AclBindingFilter filter = readFilter(acl);
    ResourcePatternFilter pattern = filter.patternFilter();
    AccessControlEntryFilter entry = filter.entryFilter();
    return new AclBinding(
        new ResourcePattern(pattern.resourceType(), pattern.name(), pattern.patternType()),
        new AccessControlEntry(entry.principal(), entry.host(), entry.operation(), entry.permissionType()));
  }

  static Object writeFilter(AclBindingFilter filter) {
    if (filter.isUnknown()) throw Errors.INVALID_REQUEST.exception("an ACL has an unknown field: " + filter);
    ResourcePatternFilter pattern = filter.patternFilter();
    AccessControlEntryFilter entry = filter.entryFilter();
    return map(
        "resourceType", nameOf(pattern.resourceType()), "resourceName", pattern.name(),
        "patternType", nameOf(pattern.patternType()), "principal", entry.principal(), "host", entry.host(),
        "operation", nameOf(entry.operation()), "permissionType", nameOf(entry.permissionType()));
  }

  static Object writeAcl(AclBinding acl) {
    return writeFilter(acl.toFilter());
  }

  static ApiException readError(JsonNode error) {
    return Errors.forCode(error.get("errorCode").shortValue()).exception(error.get("errorMessage").textValue());
  }

  /** As in Kafka, the text of an unexpected exception is only logged, because it can contain secrets. */
  static Object writeError(Throwable thrown) {
    Errors error = Errors.forException(thrown);
    if (error != Errors.UNKNOWN_SERVER_ERROR) return map("errorCode", error.code(), "errorMessage", thrown.toString());
    System.err.println("The authorizer has failed at a request for ACLs: " + thrown);
    return map("errorCode", error.code(), "errorMessage", thrown.getClass().getName() + "; see the controller's log");
  }

  private static String nameOf(Enum<?> value) {
    return value.name().equals("ANY") ? null : value.name();
  }
}
