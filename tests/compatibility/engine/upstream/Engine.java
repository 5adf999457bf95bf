package upstream;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Starts a node from a properties file. Everything else in the adapter is the same for both engines. */
interface Engine {
    /** {@code stop} asks for a clean shutdown, and {@code discard} ends the node in the fastest way. */
    record Running(CompletableFuture<?> ready, CompletableFuture<?> ended, Runnable stop, Runnable discard) {}

    Running start(Path properties, Path log) throws IOException;
}
