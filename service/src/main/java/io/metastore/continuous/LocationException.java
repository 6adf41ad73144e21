package io.metastore.continuous;

/** A location cannot be used, or lacks what is asked for. The message is for users. */
public class LocationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LocationException(String message) {
        super(message);
    }

    /** A file of the location is missing or not as it was written. Trying again does not help. */
    static final class Damage extends LocationException {
        private static final long serialVersionUID = 1L;

        Damage(String file, String problem) {
            super(file + " " + problem);
        }
    }
}
