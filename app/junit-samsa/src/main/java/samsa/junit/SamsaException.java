package samsa.junit;

/** Samsa could not start, or it refused a call. */
public final class SamsaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SamsaException(String message, Throwable cause) {
        super(message, cause);
    }
}
