// Has Apache Kafka's own code write every stored record at each of its versions, for stored_records.txt:
//     java -cp 'KAFKA_HOME/libs/*' StoredRecords.java
// Each is written twice: with its defaults, and with a different value in every field that the version has.
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;

public class StoredRecords {
    static final Pattern STORED = Pattern.compile(
        "org/apache/kafka/((common/metadata|coordinator/\\w+/generated|raft/generated)/\\w+(Record|Key|Value|Data)"
        + "|.*/generated/ProducerSnapshot|common/message/(\\w+Record|ConsumerProtocol\\w+|EndTxnMarker"
        + "|LeaderChangeMessage|ControlRecordTypeSchema|DefaultPrincipalData))\\.class");
    static final List<String> values = new ArrayList<>();
    static int counter;

    /** The names of the fields that a struct has in this version, in lower case and without underscores. */
    static Set<String> fieldsOf(Class<?> type, short version) throws Exception {
        var schemas = (Schema[]) type.getField("SCHEMAS").get(null);
        var names = new HashSet<String>();
        for (var each : schemas[Math.min(version, schemas.length - 1)].fields()) {
            names.add(each.def.name.replace("_", ""));
            if (each.def.type instanceof TaggedFields) {
                Field tagged = TaggedFields.class.getDeclaredField("fields"); // Kafka 3.9 has no getter.
                tagged.setAccessible(true);
                for (var field : ((Map<?, ?>) tagged.get(each.def.type)).values())
                    names.add(((org.apache.kafka.common.protocol.types.Field) field).name.replace("_", ""));
            }
        }
        return names;
    }

    @SuppressWarnings("unchecked")
    static Object make(Type wanted, short version) throws Exception {
        if (wanted instanceof ParameterizedType list)
            return new ArrayList<>(List.of(make(list.getActualTypeArguments()[0], version)));
        var type = (Class<?>) wanted;
        int n = ++counter;
        if (type == boolean.class) return true;
        if (type == byte.class || type == Byte.class) return (byte) n;
        if (type == short.class || type == Short.class) return (short) n;
        if (type == int.class || type == Integer.class) return n;
        if (type == long.class || type == Long.class) return (long) n;
        if (type == double.class) return n + 0.5;
        if (type == String.class) return "s" + n;
        if (type == byte[].class) return new byte[] {(byte) n};
        if (type == ByteBuffer.class) return ByteBuffer.wrap(new byte[] {(byte) n});
        if (type == Uuid.class) return new Uuid(0x0102030405060708L, n);
        Object made = type.getConstructor().newInstance();
        if (made instanceof Collection<?> keyed) {
            var element = ((ParameterizedType) type.getGenericSuperclass()).getActualTypeArguments()[0];
            ((Collection<Object>) keyed).add(make(element, version));
            return made;
        }
        var present = fieldsOf(type, version);
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) || !present.contains(field.getName().toLowerCase()))
                continue;
            field.setAccessible(true);
            Object value = make(field.getGenericType(), version);
            field.set(made, value);
            Object first = value instanceof List<?> list ? list.get(0) : value;
            if (first instanceof Number || first instanceof String || first instanceof Uuid)
                values.add(field.getName() + "=" + first);
        }
        return made;
    }

    static String hex(Message message, short version) {
        var cache = new ObjectSerializationCache();
        var bytes = ByteBuffer.allocate(message.size(cache, version));
        message.write(new ByteBufferAccessor(bytes), cache, version);
        return HexFormat.of().formatHex(bytes.array());
    }

    public static void main(String[] arguments) throws Exception {
        var classes = new TreeSet<String>();
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator))
            try (var zip = new ZipFile(jar)) {
                zip.stream().map(entry -> entry.getName()).filter(STORED.asMatchPredicate()).forEach(classes::add);
            }
        for (String path : classes) {
            var type = Class.forName(path.replace(".class", "").replace('/', '.'));
            if (!ApiMessage.class.isAssignableFrom(type))
                continue;
            var plain = (ApiMessage) type.getConstructor().newInstance();
            short last = plain.highestSupportedVersion();
            for (short version = plain.lowestSupportedVersion(); version <= last; ++version) {
                counter = 0;
                values.clear();
                var full = (Message) make(type, version);
                // Kafka 3.9 calls the type of a key its version.
                String name = type.getSimpleName();
                System.out.println(String.join(" ", name, name.endsWith("Key") ? "0" : "" + version,
                    hex(plain, version), hex(full, version), String.join(" ", values)).strip());
            }
        }
    }
}
