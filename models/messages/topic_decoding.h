#pragma once
// How the messages of a topic are read: what was chosen for its keys and its values, the connection's schema registry,
// and one line for each message, made beside the window. Interface thread; decoding is done on others.

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"
#include "models/messages/field_path.h"
#include "models/serdes/decoder.h"

#include <QCache>
#include <QJsonObject>
#include <QObject>

namespace models::registry {
class Registry;
}

namespace models::messages {

/// A key or a value as decoders take it. Refers to the record.
class PartOf {
public:
    PartOf(const client::Record& record, bool ofKey);
    [[nodiscard]] serdes::Part part() const { return {m_bytes, m_ofKey, m_headers, m_key}; }

private:
    std::string_view m_bytes, m_key;
    bool m_ofKey;
    std::vector<serdes::HeaderView> m_headers;
};

class TopicDecoding : public QObject {
    Q_OBJECT
public:
    explicit TopicDecoding(QObject* parent = nullptr);
    ~TopicDecoding() override;

    /// Another topic, or another way to its cluster. `kept` is what kept() said of it before.
    void open(const client::ClientConfig& config, const QString& topic, const QJsonObject& kept);
    [[nodiscard]] QJsonObject kept() const;
    [[nodiscard]] const QString& topic() const { return m_topic; }

    [[nodiscard]] const serdes::Choice& choice(bool ofKey) const { return ofKey ? m_key->choice() : m_value->choice(); }
    void choose(bool ofKey, const serdes::Choice& choice);
    [[nodiscard]] std::shared_ptr<const serdes::Decoder> decoder(bool ofKey) const { return ofKey ? m_key : m_value; }

    /// What everybody can read at once: text and JSON without a schema.
    [[nodiscard]] bool isPlain(const client::Record& record, bool ofKey) const;

    /// For a table cell: what is known now. Where it can be said better it is on its way, and linesChanged follows.
    QString line(const client::Record& record, bool ofKey, int charactersMax);
    /// The same for one field.
    QString field(const client::Record& record, const FieldPath& path);
    /// The same for the fields of the value that are not among `columns`.
    QString otherFields(const client::Record& record, const QList<FieldPath>& columns);
    /// Call it when the same offsets may have other contents, as after a change of the masks.
    void forgetLines();

    /// Local clusters have no form that would name a registry: it is named where messages are read. Empty `url`: none.
    void setRegistryEditable(bool on) { m_mayNameRegistry = on; }
    [[nodiscard]] bool mayNameRegistry() const { return m_mayNameRegistry; }
    [[nodiscard]] QString registryUrl() const;

signals:
    void registryNamed(const QString& url); ///< by the user; whoever opens it knows what to do
    void changed();                         ///< something may be read in another way now: a choice, a schema that came
    void linesChanged();                    ///< line() says more
    void chosen();                          ///< kept() is another

private:
    struct LineId {
        int partition = 0;
        qint64 offset = 0;
        qint64 timestampMs = -1; ///< a topic that was deleted and made again has its offsets again
        bool ofKey = false;
        FieldPath field = {};          ///< empty = all of the key or value
        QList<FieldPath> without = {}; ///< Of otherFields().
        bool operator==(const LineId&) const = default;
        friend size_t qHash(const LineId& id, size_t seed) {
            return qHashMulti(seed, id.partition, id.offset, id.ofKey);
        }
    };
    struct Line {
        QString text;
        bool pending = false; ///< without its schema
    };
    struct Wanted {
        LineId id;
        client::Record record;
        int charactersMax = 0;
    };
    void renew(const serdes::Choice& key, const serdes::Choice& value);
    std::optional<QString> knownOrWanted(const LineId& id, const client::Record& record, int charactersMax);
    void makeLines();
    void takeSchemas();

    QString m_topic;
    client::ClientConfig m_config;
    std::shared_ptr<registry::Registry> m_registry;
    std::shared_ptr<void> m_answers; ///< goes before the registry
    std::shared_ptr<const serdes::Decoder> m_key, m_value;
    quint64 m_generation = 0; ///< lines of older decoders are dropped
    quint64 m_schemasTaken = 0;
    QCache<LineId, Line> m_lines;
    QList<Wanted> m_wanted;
    bool m_building = false;
    bool m_mayNameRegistry = false;
};

} // namespace models::messages
