// The wording of embedded-broker/base and embedded-broker/protocol.
#include "models/base/engine_errors.h"

namespace models {

std::span<const MessageTemplate> libraryMessageTemplates() {
    static constexpr MessageTemplate kAll[] = {
        // System calls. The reason after the colon is the system's.
        {QT_TRANSLATE_NOOP("models::Reason", "copy to %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "create %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "create directory %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "create a directory in %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "inspect %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "list %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "listen on %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "listen on port %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "lock %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "open %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "read %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "remove %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "rename %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "start %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "sync %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "write %1: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 (close the program that holds it, or check its permissions)")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 (raise the limit with 'ulimit -n' before starting the cluster)")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "%1 belongs to another user, who could change its contents; set SAMSA_HOME to a directory of your own")},

        // Why sasl.jaas.config cannot be used.
        {QT_TRANSLATE_NOOP("models::Reason", "it does not begin with a login module")},
        {QT_TRANSLATE_NOOP("models::Reason", "the login module is not followed by 'required'")},
        {QT_TRANSLATE_NOOP("models::Reason", "it does not end with a semicolon")},
        {QT_TRANSLATE_NOOP("models::Reason", "an option is not of the form name=\"value\"")},
        {QT_TRANSLATE_NOOP("models::Reason", "a value that begins with a digit, a dot or a minus sign must be quoted")},
        {QT_TRANSLATE_NOOP("models::Reason", "it has more than one login module")},

        // Record batches.
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "Messages of format %1 (from before Kafka 0.11) are not supported; only record batches of format 2 are.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A record batch has unknown format %1.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A record batch has an invalid length of %1.")},
        {QT_TRANSLATE_NOOP("models::Reason", "The data ends in the middle of a record batch.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A record batch has a negative record count or last offset delta.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A record batch ends beyond the last possible offset.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A record batch has bytes after its last record.")},
        {QT_TRANSLATE_NOOP("models::Reason", "Record %1 of the batch at offset %2 is damaged.")},
        {QT_TRANSLATE_NOOP("models::Reason", "The %1 data of a batch is damaged.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A batch specifies compression codec %1, which does not exist.")},
        {QT_TRANSLATE_NOOP("models::Reason", "A compressed batch holds more than %1 bytes.")},

        // Responses that cannot be decoded.
        {QT_TRANSLATE_NOOP("models::Reason", "a response header: %1"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 (at byte %2 of %3)"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "a variable-length number is too long")},
        {QT_TRANSLATE_NOOP("models::Reason", "the message is truncated")},
        {QT_TRANSLATE_NOOP("models::Reason", "a %1 of %2 bytes does not fit into the message")},
        {QT_TRANSLATE_NOOP("models::Reason", "a non-nullable string is null")},
        {QT_TRANSLATE_NOOP("models::Reason", "a non-nullable byte array is null")},
        {QT_TRANSLATE_NOOP("models::Reason", "a non-nullable record set is null")},
        {QT_TRANSLATE_NOOP("models::Reason", "an array of %1 elements does not fit into the message")},
        {QT_TRANSLATE_NOOP("models::Reason", "the message has too many array elements")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 tagged fields do not fit into the message")},
        {QT_TRANSLATE_NOOP("models::Reason", "tagged fields are out of order")},
    };
    return kAll;
}

} // namespace models
