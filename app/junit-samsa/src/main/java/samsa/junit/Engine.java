package samsa.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;

/** Finds the program: the one that SAMSA names, or else that of the engine's jar, or else the one on the PATH. */
final class Engine {
    /** For example, linux-x86_64. */
    static final String SYSTEM = System.getProperty("os.name").toLowerCase(Locale.ROOT).split(" ")[0] + "-"
            + System.getProperty("os.arch").replace("amd64", "x86_64");

    private static Path unpacked;

    private Engine() {}

    static synchronized String program() {
        String chosen = System.getenv().getOrDefault("SAMSA", "");
        if (!chosen.isEmpty()) return chosen;
        if (Engine.class.getResource(resourceName("index")) == null) return "samsa";
        try {
            if (unpacked == null) unpacked = unpack();
        } catch (IOException | InvalidPathException error) {
            throw new SamsaException("Cannot unpack Samsa's engine; set XDG_CACHE_HOME to a writable folder.", error);
        }
        return unpacked.resolve("bin/samsa").toString();
    }

    /** The folder is named after the files' digest, and each file appears whole. So JVMs can share it. */
    private static Path unpack() throws IOException {
        List<String> index;
        try (InputStream stream = open("index")) {
            index = new String(stream.readAllBytes(), UTF_8).lines().toList();
        }
        Path folder = cache().resolve("engine-" + index.get(0));
        for (String name : index.subList(1, index.size())) {
            Path file = folder.resolve(name);
            if (Files.exists(file)) continue;
            Path partial = Files.createTempFile(Files.createDirectories(file.getParent()), "unpacking-", "");
            try (InputStream stream = open(name)) {
                Files.copy(stream, partial, StandardCopyOption.REPLACE_EXISTING);
                partial.toFile().setExecutable(name.startsWith("bin/samsa"));
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(partial);
            }
        }
        return folder;
    }

    private static Path cache() {
        Path base = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
        // In a container, a user may have no entry in /etc/passwd, and Java then knows no home.
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return (base.isAbsolute() ? base : Path.of(home, ".cache")).toAbsolutePath().resolve("samsa");
    }

    private static String resourceName(String name) {
        return "/samsa/engine/" + SYSTEM + "/" + name;
    }

    private static InputStream open(String name) throws IOException {
        InputStream stream = Engine.class.getResourceAsStream(resourceName(name));
        if (stream == null) throw new FileNotFoundException("The engine's jar has no " + name);
        return stream;
    }
}
