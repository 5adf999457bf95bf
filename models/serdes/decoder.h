#pragma once
// Reads the keys, or the values, of a topic, whatever wrote them. One way for window, search, export and command line:
//
//     const Decoder decoder(choice, registry);
//     const Reading reading = decoder.read({value, false, headers});   // a tree with byte ranges, the decoder's name,
//     what is wrong
//
// In this order: what the headers say, what the first bytes say and a registry confirms, formats that describe
// themselves, guesses. Immutable; any thread.

#include "models/serdes/decode.h"
#include "models/serdes/id_evidence.h"
#include "models/serdes/mirror_records.h"
#include "models/serdes/wrapping.h"

#include <QJsonObject>
#include <atomic>
#include <map>
#include <mutex>

namespace models::serdes {

class DecoderProgram;
enum class WindowLayout;

/// What a source knows of a schema.
struct Lookup {
    SchemaPointer schema = {};
    bool pending = false; ///< it was asked for; its answer comes later
    bool exists = false;  ///< there is one, and it cannot be used
    QString problem = {}; ///< translated: why there is none, and what to do about it
};

/// Where schemas come from by their ids: models/registry, or a test.
class SchemaSource {
public:
    enum class Wait { No, Yes };
    virtual ~SchemaSource() = default;
    /// Any thread. With Wait::Yes it blocks until there is an answer, for some seconds at most; the same schema is
    /// never asked for twice at a time.
    virtual Lookup find(const SchemaId& id, Wait wait) = 0;
    /// The same for a message whose schema is probably registered under `subject`, such as "orders-value". IDs are
    /// unique only within a schema context, and the subject tells the registry which context is meant.
    virtual Lookup findForSubject(const SchemaId& id, const QString& /*subject*/, Wait wait) { return find(id, wait); }
    /// Whether the topic's keys, or values, carry this ID. It is empty while the answer is on its way.
    virtual std::optional<IdEvidence> evidenceOf(const SchemaId& /*id*/, const QString& /*topic*/, bool /*ofKey*/,
                                                 Wait) {
        return IdEvidence{SubjectTie::Own};
    }
    /// A message of the topic was read with the record of this name.
    virtual void noteUse(const QString& /*record*/, const QString& /*topic*/) {}
};

/// How the keys or the values of a topic are read. Value; kept for each topic.
struct Choice {
    Format format = Format::Automatic;
    QString schemaFile = {};  ///< a path; its schema comes before any registry's
    QString message = {};     ///< Protobuf: the type in that file; empty = the first
    QString encoding = {};    ///< of Format::Encoded, by iconv's name
    QStringList program = {}; ///< From approveProgram(). The other members say how its output is read.
    bool operator==(const Choice&) const = default;
    [[nodiscard]] bool isAutomatic() const {
        return format == Format::Automatic && schemaFile.isEmpty() && program.isEmpty();
    }
    [[nodiscard]] QJsonObject toJson() const;
    static Choice fromJson(const QJsonObject& object); ///< what it does not know is automatic
};

struct Reading {
    Format format = Format::Hex; ///< never Automatic
    qsizetype begin = 0;         ///< JSON and text: behind a schema's number
    QString detail;              ///< "schema 7, shop.Order"; translated
    QString problem;             ///< translated; why it is not read better, and what to do about it
    QString doubt;               ///< as in Decoder::Outcome
    QStringList types;           ///< of an assigned file: the messages that may be meant
    bool guessed = false;        ///< nothing says so, the bytes look like it
    bool pending = false;        ///< a schema is being fetched: worth another look later
    bool hasTree = false;
    bool isCut = false; ///< `root` has not all values
    JsonNode root;
    QString encoding; ///< of Format::Encoded; for Format::Wrapped, a name such as "JSON in gzip"
    [[nodiscard]] QString name() const { return encoding.isEmpty() ? formatName(format) : encoding; }
    /// "Avro · schema 7, shop.Order"
    [[nodiscard]] QString title() const;
};

/// What did not fit, with how many messages each: for searches, which say what they could not read. Any thread.
class Unread {
public:
    /// It keeps only the first line. The rest is what a decoder program said, which may quote a masked original.
    void add(const QString& problem);
    [[nodiscard]] qint64 count() const { return m_count; }
    [[nodiscard]] QList<std::pair<QString, qint64>> reasons() const; ///< the most frequent first; a few

private:
    std::atomic<qint64> m_count{0};
    mutable std::mutex m_mutex; ///< guards m_reasons
    std::map<QString, qint64> m_reasons;
};

class Decoder {
public:
    /// `topic` selects the schema context and the formats of Kafka's internal topics. Pass it whenever it is known.
    explicit Decoder(Choice choice = {}, std::shared_ptr<SchemaSource> source = nullptr, const QString& topic = {});
    Decoder(const Decoder&) = delete;
    Decoder& operator=(const Decoder&) = delete;
    [[nodiscard]] const Choice& choice() const { return m_choice; }

    [[nodiscard]] Reading read(const Part& part, int nodesMax = 20'000) const;
    /// As JSON, on one line or as a person reads it; what is not decoded is its text, or nothing (then see the
    /// reading).
    Reading write(const Part& part, std::string& json, bool pretty, SchemaSource::Wait wait = SchemaSource::Wait::No,
                  std::size_t bytesMax = SIZE_MAX) const;
    /// One line for a table cell. `pending` is set where another look later is worth it.
    [[nodiscard]] QString preview(const Part& part, int charactersMax, bool* pending) const;

    /// The schema that was met last: saves the question where many messages have the same.
    struct Memory {
        SchemaId id;
        Lookup found;
        std::optional<IdEvidence> evidence = {};
        std::string avroPrefix = {}; ///< The bytes before the last Avro message that has fitted this schema.
    };
    struct Outcome {
        Format format =
            Format::Hex; ///< Json, Text and Hex are not told to the sink: they are the bytes from `begin` on
        qsizetype begin = 0;
        SchemaPointer schema;
        SchemaId id;
        std::string_view variant; ///< the encoding, or the type of an internal or Protobuf message
        bool unusualIndexes = false;
        bool overLimit = false; ///< `problem` names the limit
        bool guessed = false;
        bool pending = false;
        bool named = false; ///< its schema exists: the bytes are nothing else
        QString problem;
        QString doubt;       ///< A sentence, if the bytes fit a schema but may be a number.
        QString wrappedName; ///< of Format::Wrapped: "JSON in gzip"
        [[nodiscard]] bool isTold() const {
            return format != Format::Json && format != Format::Text && format != Format::Hex;
        }
    };
    /// Tells the sink what is in it. `memory` may be null.
    Outcome tell(const Part& part, Sink& sink, SchemaSource::Wait wait, Memory* memory) const;
    /// Does the same for Avro with the framing that `memory` has last seen, and returns false for anything else.
    static bool likeLast(const Part& part, Sink& sink, const Memory& memory);
    /// Whether the part is read as a key of Kafka Streams with its window. Such bytes may begin like JSON.
    [[nodiscard]] bool isWindowKey(const Part& part) const;
    /// Whether a program opens the parts, so that their bytes say nothing about them.
    [[nodiscard]] bool hasProgram() const { return m_program != nullptr; }
    /// What is inside a wrapped value. Only a program opens keys, and values whose format was chosen as it is.
    [[nodiscard]] Unwrapped unwrapped(const Part& part) const;

private:
    Outcome asWrapped(const Part& part, const Unwrapped& inner, Sink& sink, SchemaSource::Wait wait,
                      Memory* memory) const;
    Outcome byContent(const Part& part, Format wish, Sink& sink, SchemaSource::Wait wait, Memory* memory) const;
    [[nodiscard]] std::optional<WindowLayout> windowLayout(const Part& part) const;
    Outcome asWindowKey(const Part& part, WindowLayout layout, Sink& sink, SchemaSource::Wait wait,
                        Memory* memory) const;
    bool byFile(const Framing& framing, Sink& sink, Outcome& out) const;
    bool byId(const Part& part, const Framing& framing, Sink& sink, SchemaSource::Wait wait, Memory* memory,
              Outcome& out) const;
    IdEvidence::Verdict weigh(const Part& part, const Framing& framing, SchemaSource::Wait wait, Memory* memory,
                              Outcome& out) const;
    void bySelf(const Part& part, const Framing& framing, Sink& sink, Outcome& out) const;
    bool as(Format format, std::string_view bytes, qsizetype begin, Sink& sink, Outcome& out) const;
    Outcome asEmpty(const Part& part, Sink& sink, SchemaSource::Wait wait, Memory* memory) const;
    void asInternal(const Part& part, Sink& sink, Outcome& out) const;
    [[nodiscard]] const Result<SchemaPointer>& file() const;

    const Choice m_choice;
    const std::shared_ptr<SchemaSource> m_source;
    const QString m_topic;
    const QString m_keySubject, m_valueSubject; ///< empty without a topic
    const std::string m_encoding;
    const std::string m_internalTopic; ///< empty for all others
    const MirrorTopicKind m_mirrorTopic;
    const bool m_isStreamsTopic;
    const std::shared_ptr<DecoderProgram> m_program;
    mutable std::once_flag m_fileRead;
    mutable Result<SchemaPointer> m_file;
};

/// "shop.Order". It needs an outcome with a schema.
QString recordName(const Decoder::Outcome& outcome);
/// "they end too early", "12 bytes are left over": translated.
QString toText(const Fault& fault, qsizetype size);

} // namespace models::serdes
