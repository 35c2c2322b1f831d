import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.DefaultPrincipalData;
import org.apache.kafka.common.message.KRaftVersionRecord;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SnapshotFooterRecord;
import org.apache.kafka.common.message.SnapshotHeaderRecord;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * Prints messages and records as Kafka's own classes write them, one a line: kind, name, version, case, bytes. The
 * values of fields are derived from their names (see value), so the lines do not contain them. Run it with make.sh.
 */
public final class MakeVectors {
    /** "filled": arrays have two elements. "empty": arrays have none, and values are null where that is allowed. */
    private static final List<String> CASES = List.of("filled", "empty");

    public static void main(String[] args) throws Exception {
        for (ApiMessageType api : ApiMessageType.values()) {
            boolean isAsked = api.listeners().contains(ApiMessageType.ListenerType.CONTROLLER)
                || api == ApiMessageType.METADATA || api == ApiMessageType.DESCRIBE_TOPIC_PARTITIONS
                || api == ApiMessageType.LIST_OFFSETS || api == ApiMessageType.DESCRIBE_LOG_DIRS
                || api == ApiMessageType.ALTER_REPLICA_LOG_DIRS;
            if (!isAsked) continue;
            for (short v = api.lowestSupportedVersion(); v <= api.highestSupportedVersion(false); v++) {
                for (String which : CASES) {
                    ApiMessage request = filled(api.newRequest(), api.requestSchemas()[v], v, which);
                    RequestHeaderData header = new RequestHeaderData().setRequestApiKey(api.apiKey())
                        .setRequestApiVersion(v).setCorrelationId(1234567).setClientId(which.equals("filled") ? "101" : null);
                    print("request", api.name, v, which, bytes(header, api.requestHeaderVersion(v)), bytes(request, v));
                    ApiMessage response = filled(api.newResponse(), api.responseSchemas()[v], v, which);
                    ResponseHeaderData answer = new ResponseHeaderData().setCorrelationId(1234567);
                    print("response", api.name, v, which, bytes(answer, api.responseHeaderVersion(v)), bytes(response, v));
                }
            }
        }
        for (MetadataRecordType type : MetadataRecordType.values()) {
            String name = type.newMetadataRecord().getClass().getSimpleName();
            for (short v = type.lowestSupportedVersion(); v <= type.highestSupportedVersion(); v++) {
                for (String which : CASES) {
                    ApiMessage record = filled(type.newMetadataRecord(), schemaOf(type.newMetadataRecord(), v), v, which);
                    print("record", name, v, which, value(record, v));
                }
            }
        }
        for (ApiMessage record : List.of(new LeaderChangeMessage(), new SnapshotHeaderRecord(), new SnapshotFooterRecord(),
            new KRaftVersionRecord(), new VotersRecord())) {
            short v = 0;
            print("control", record.getClass().getSimpleName(), v, "filled",
                bytes(filled(record, schemaOf(record, v), v, "filled"), v));
        }
        DefaultPrincipalData principal = new DefaultPrincipalData();
        filled(principal, schemaOf(principal, (short) 0), (short) 0, "filled");
        print("principal", "DefaultPrincipalData", (short) 0, "filled", MessageUtil.toVersionPrefixedBytes((short) 0, principal));
        LeaderChangeMessage change = new LeaderChangeMessage();
        filled(change, schemaOf(change, (short) 0), (short) 0, "filled");
        MemoryRecords batch = MemoryRecords.withLeaderChangeMessage(5_000_000_000L, 1_797_558_605_982L, 7, ByteBuffer.allocate(500), change);
        print("batch", "LeaderChangeMessage", (short) 0, "filled", array(batch.buffer()));
    }

    /** Reads the values of this case into the message, so that the message writes its own bytes. */
    private static ApiMessage filled(ApiMessage message, Schema schema, short version, String which) {
        Struct values = struct(schema, 0, which.equals("empty"));
        ByteBuffer buffer = ByteBuffer.allocate(values.sizeOf());
        values.writeTo(buffer);
        buffer.flip();
        message.read(new ByteBufferAccessor(buffer), version);
        if (buffer.hasRemaining()) throw new IllegalStateException(schema + ": bytes are left over");
        return message;
    }

    private static Struct struct(Schema schema, int index, boolean empty) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, field.def.type instanceof TaggedFields tagged
                ? tagged(tagged, index, empty)
                : value(field.def.name, field.def.type, index, empty));
        }
        return struct;
    }

    private static Map<Integer, Object> tagged(TaggedFields fields, int index, boolean empty) {
        Map<Integer, Object> values = new TreeMap<>();
        fields.fields().forEach((tag, field) -> values.put(tag, value(field.name, field.type, index, empty)));
        return values;
    }

    /** The value of a field with this name. `index` distinguishes elements of arrays. vector-values.ts has the same rules. */
    private static Object value(String snakeCase, Type type, int index, boolean empty) {
        if (empty && type.isNullable()) return null;
        if (type.isArray()) {
            Type element = type.arrayElementType().orElseThrow();
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < 2 && !empty; i++) elements.add(value(snakeCase, element, 2 * index + i, false));
            return elements.toArray();
        }
        if (type instanceof Schema schema) return struct(schema, index, empty);
        String name = snakeCase.replace("_", "").toLowerCase(Locale.ROOT);
        CRC32 crc = new CRC32();
        crc.update(name.getBytes(StandardCharsets.UTF_8));
        long number = (crc.getValue() + index) & 0xffff_ffffL;
        String text = name + "·" + Long.toString(number, 36);
        if (type == Type.BOOLEAN) return number % 2 == 1;
        if (type == Type.INT8) return (byte) number;
        if (type == Type.INT16) return (short) number;
        if (type == Type.UINT16) return (int) (number & 0xffff);
        if (type == Type.INT32) return (int) number;
        if (type == Type.UNSIGNED_INT32) return number;
        if (type == Type.INT64) return number * 1_000_003;
        if (type == Type.FLOAT64) return number / 8.0;
        if (type == Type.UUID) return new Uuid(number * 1_000_003, number);
        if (type.toString().endsWith("STRING")) return text;
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        return type.toString().endsWith("RECORDS") ? MemoryRecords.readableRecords(bytes) : bytes;
    }

    private static Schema schemaOf(Message message, short version) throws ReflectiveOperationException {
        Field schemas = message.getClass().getField("SCHEMAS");
        return ((Schema[]) schemas.get(null))[version];
    }

    private static byte[] value(ApiMessage record, short version) {
        ApiMessageAndVersion versioned = new ApiMessageAndVersion(record, version);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer buffer = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(versioned, cache));
        MetadataRecordSerde.INSTANCE.write(versioned, cache, new ByteBufferAccessor(buffer));
        buffer.flip();
        return array(buffer);
    }

    private static byte[] bytes(Message message, short version) {
        return array(MessageUtil.toByteBufferAccessor(message, version).buffer());
    }

    private static byte[] array(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    private static void print(String kind, String name, short version, String which, byte[]... parts) {
        StringBuilder line = new StringBuilder(String.join(" ", kind, name, Short.toString(version), which, ""));
        for (byte[] part : parts) line.append(HexFormat.of().formatHex(part));
        System.out.println(line);
    }
}
