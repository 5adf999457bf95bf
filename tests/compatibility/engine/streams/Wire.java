import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** One blocking connection that sends Kafka's generated messages as they are, without a client's checks or retries. */
final class Wire implements AutoCloseable {
    private final Socket socket = new Socket();
    private int correlation;

    Wire(String address, int timeoutMs) throws IOException {
        int colon = address.lastIndexOf(':');
        try {
            socket.connect(new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.setTcpNoDelay(true);
        } catch (IOException error) {
            socket.close();
            throw error;
        }
    }

    @SuppressWarnings("unchecked")
    <Response> Response ask(ApiMessage request, int version) throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "streams-check", ++correlation);
        ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        var out = new DataOutputStream(socket.getOutputStream());
        out.write(ByteBuffer.allocate(4 + body.remaining()).putInt(body.remaining()).put(body).array());
        var in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return (Response) AbstractResponse.parseResponse(ByteBuffer.wrap(frame), header).data();
    }

    FindCoordinatorResponseData.Coordinator coordinatorOf(String group) throws IOException {
        FindCoordinatorResponseData found = ask(new FindCoordinatorRequestData().setCoordinatorKeys(List.of(group)), 4);
        return found.coordinators().get(0);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Tasks are written as Kafka Streams writes them: the subtopology, an underscore, and the partition. */
    static Set<String> tasks(List<StreamsGroupHeartbeatResponseData.TaskIds> entries) {
        Set<String> tasks = new TreeSet<>();
        entries.forEach(entry -> entry.partitions().forEach(partition -> tasks.add(entry.subtopologyId() + "_" + partition)));
        return tasks;
    }

    static List<StreamsGroupHeartbeatRequestData.TaskIds> entries(Set<String> tasks) {
        Map<String, List<Integer>> partitions = new TreeMap<>();
        for (String task : tasks)
            partitions.computeIfAbsent(task.split("_")[0], id -> new ArrayList<>()).add(Integer.parseInt(task.split("_")[1]));
        return partitions.entrySet().stream()
            .map(each -> new StreamsGroupHeartbeatRequestData.TaskIds().setSubtopologyId(each.getKey()).setPartitions(each.getValue()))
            .toList();
    }
}
