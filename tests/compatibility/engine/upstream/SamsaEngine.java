package upstream;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.kafka.common.utils.Utils;

/** Runs each node as a samsa-broker process. */
final class SamsaEngine implements Engine {
    /** A broker dies with the thread that started it, so all are started by one thread that never ends. */
    private final Executor parent = Executors.newSingleThreadExecutor();
    private final Executor readers = Executors.newCachedThreadPool();
    private final String program;
    private final Path secret;

    SamsaEngine(String program, Path directory) throws IOException {
        this.program = program;
        secret = Files.writeString(directory.resolve("link.secret"), UUID.randomUUID().toString());
    }

    @Override
    public Running start(Path properties, Path log) throws IOException {
        // With an authorizer, our nodes must prove to each other that they are nodes.
        if (!Utils.loadProps(properties.toString()).getProperty("authorizer.class.name", "").isEmpty())
            Files.writeString(properties, "samsa.link.secret.file=" + secret + "\n", StandardOpenOption.APPEND);
        var command = new ProcessBuilder(program, "--die-with-parent", "--ready-fd", "1", properties.toString())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        Process process = CompletableFuture.supplyAsync(() -> {
            try {
                return command.start();
            } catch (IOException error) {
                throw new UncheckedIOException(error);
            }
        }, parent).join();
        var ready = CompletableFuture.runAsync(() -> {
            try {
                if (!"ready".equals(process.inputReader().readLine()))
                    throw new IllegalStateException(Files.readString(log).strip().replaceFirst("(?s).*\n", ""));
            } catch (IOException error) {
                throw new UncheckedIOException(error);
            }
        }, readers);
        return new Running(ready, process.onExit(), process.toHandle()::destroy, process::destroyForcibly);
    }
}
