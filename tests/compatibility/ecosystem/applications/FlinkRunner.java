import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.types.Row;
import org.apache.flink.util.CloseableIterator;

/** Runs the SQL files that standard input names, one on each line. It prints the rows of a SELECT, and then "done". */
public class FlinkRunner {
    public static void main(String[] arguments) throws Exception {
        Configuration settings = new Configuration();
        for (String name : new String[] {"rest.address", "rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host"})
            settings.setString(name, "127.0.0.1");
        settings.setString("parallelism.default", "1");
        settings.setString("restart-strategy.type", "none");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String file; (file = input.readLine()) != null; System.out.println("done")) {
            Configuration job = new Configuration(settings);
            String script = Files.readString(Path.of(file));
            if (script.contains("INSERT INTO"))
                job.setString("execution.checkpointing.interval", "1 s");
            TableEnvironment tables = TableEnvironment.create(EnvironmentSettings.newInstance().withConfiguration(job).build());
            try {
                for (String statement : script.split(";\n")) {
                    TableResult result = tables.executeSql(statement);
                    if (statement.startsWith("SELECT"))
                        try (CloseableIterator<Row> rows = result.collect()) {
                            rows.forEachRemaining(System.out::println);
                        }
                }
            } catch (Exception failure) {
                for (Throwable cause = failure; cause != null; cause = cause.getCause())
                    System.out.println("failed: " + cause);
            }
        }
        System.exit(0);
    }
}
