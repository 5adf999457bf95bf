#include "models/messages/topic_decoding.h"

#include "models/base/task.h"
#include "models/client/registry_settings.h"
#include "models/registry/registry.h"
#include "models/serdes/connect_json.h"
#include "models/serdes/framing.h"

namespace models::messages {
namespace {

constexpr int kLinesKept = 10'000;
constexpr qsizetype kHead = 512;
constexpr qsizetype kBytesMax = 1 << 20; ///< of a message that is decoded for one line

bool hasSchemaHeader(const client::Record& record) {
    return std::any_of(record.headers.begin(), record.headers.end(), [](const client::Header& header) {
        return serdes::namesSchema(header.name, header.value.value_or(QByteArray()));
    });
}

} // namespace

PartOf::PartOf(const client::Record& record, bool ofKey)
    : m_ofKey(ofKey) {
    if (const auto& bytes = ofKey ? record.key : record.value)
        m_bytes = {bytes->constData(), static_cast<std::size_t>(bytes->size())};
    if (record.key)
        m_key = {record.key->constData(), static_cast<std::size_t>(record.key->size())};
    for (const auto& header : record.headers)
        if (header.value)
            m_headers.push_back({{header.name.constData(), static_cast<std::size_t>(header.name.size())},
                                 {header.value->constData(), static_cast<std::size_t>(header.value->size())}});
}

TopicDecoding::TopicDecoding(QObject* parent)
    : QObject(parent)
    , m_key(std::make_shared<serdes::Decoder>())
    , m_value(std::make_shared<serdes::Decoder>())
    , m_lines(kLinesKept) {}

TopicDecoding::~TopicDecoding() {
    m_answers.reset();
}

void TopicDecoding::open(const client::ClientConfig& config, const QString& topic, const QJsonObject& kept) {
    if (topic == m_topic && config == m_config && kept == this->kept())
        return;
    if (config != m_config) {
        m_config = config;
        m_answers.reset();
        m_registry = registry::Registry::of(config);
        if (m_registry)
            m_answers = m_registry->onAnswer(
                [this] { QMetaObject::invokeMethod(this, [this] { takeSchemas(); }, Qt::QueuedConnection); });
    }
    m_topic = topic;
    renew(serdes::Choice::fromJson(kept.value(QStringLiteral("key")).toObject()),
          serdes::Choice::fromJson(kept.value(QStringLiteral("value")).toObject()));
}

void TopicDecoding::takeSchemas() {
    ++m_schemasTaken;
    for (const auto& id : m_lines.keys())
        if (const auto* line = m_lines.object(id); line != nullptr && line->pending)
            m_lines.remove(id);
    emit linesChanged();
    emit changed();
}

QJsonObject TopicDecoding::kept() const {
    QJsonObject object;
    for (const bool ofKey : {true, false})
        if (!choice(ofKey).isAutomatic() || !choice(ofKey).message.isEmpty())
            object.insert(ofKey ? QStringLiteral("key") : QStringLiteral("value"), choice(ofKey).toJson());
    return object;
}

QString TopicDecoding::registryUrl() const {
    return client::registryOf(m_config).url;
}

void TopicDecoding::choose(bool ofKey, const serdes::Choice& choice) {
    renew(ofKey ? choice : this->choice(true), ofKey ? this->choice(false) : choice);
    emit chosen();
}

void TopicDecoding::renew(const serdes::Choice& key, const serdes::Choice& value) {
    m_key = std::make_shared<serdes::Decoder>(key, m_registry, m_topic);
    m_value = std::make_shared<serdes::Decoder>(value, m_registry, m_topic);
    forgetLines();
    emit changed();
}

void TopicDecoding::forgetLines() {
    ++m_generation;
    m_lines.clear();
    m_wanted.clear();
    emit linesChanged();
}

bool TopicDecoding::isPlain(const client::Record& record, bool ofKey) const {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes)
        return true;
    const auto head = bytes->first(std::min(bytes->size(), kHead));
    return choice(ofKey).isAutomatic() && serdes::looksLikeText(head, head.size() < bytes->size()) &&
           !hasSchemaHeader(record) && (ofKey || !serdes::mayBeWrapped({head.cbegin(), head.cend()})) &&
           !serdes::isConnectEnvelope({head.cbegin(), head.cend()});
}

QString TopicDecoding::line(const client::Record& record, bool ofKey, int charactersMax) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes)
        return {};
    if (isPlain(record, ofKey) || bytes->size() > kBytesMax)
        return serdes::preview(*bytes, serdes::Format::Automatic, charactersMax);
    const auto known =
        knownOrWanted({record.partition, record.offset, record.timestampMs, ofKey}, record, charactersMax);
    return known ? *known : serdes::preview(*bytes, serdes::Format::Automatic, charactersMax);
}

QString TopicDecoding::field(const client::Record& record, const FieldPath& path) {
    return knownOrWanted({record.partition, record.offset, record.timestampMs, path.value(0) == u"key", path}, record,
                         0)
        .value_or(QString());
}

QString TopicDecoding::otherFields(const client::Record& record, const QList<FieldPath>& columns) {
    if (!record.value || record.value->size() > kBytesMax)
        return line(record, false, 300);
    return knownOrWanted({record.partition, record.offset, record.timestampMs, false, {}, columns}, record, 0)
        .value_or(QString());
}

std::optional<QString> TopicDecoding::knownOrWanted(const LineId& id, const client::Record& record, int charactersMax) {
    if (const auto* known = m_lines.object(id))
        return known->text;
    if (std::none_of(m_wanted.begin(), m_wanted.end(), [&id](const Wanted& wanted) { return wanted.id == id; }))
        m_wanted.append({id, record, charactersMax});
    if (!std::exchange(m_building, true))
        QMetaObject::invokeMethod(
            this, [this] { makeLines(); }, Qt::QueuedConnection); // what one look at the list wants goes together
    return std::nullopt;
}

void TopicDecoding::makeLines() {
    using Lines = QList<QPair<LineId, Line>>;
    const auto wanted = std::exchange(m_wanted, {});
    if (wanted.isEmpty()) {
        m_building = false;
        return;
    }
    task::run(
        this,
        [wanted, key = m_key, value = m_value] {
            Lines lines;
            for (const auto& one : wanted) {
                const PartOf part(one.record, one.id.ofKey);
                Line line;
                const auto& decoder = *(one.id.ofKey ? key : value);
                line.text = !one.id.without.isEmpty()
                                ? otherFieldsText(one.record, one.id.without, decoder, &line.pending)
                            : one.id.field.isEmpty() ? decoder.preview(part.part(), one.charactersMax, &line.pending)
                                                     : fieldText(one.record, one.id.field, decoder, &line.pending);
                lines.append({one.id, line});
            }
            return lines;
        },
        [this, generation = m_generation, schemas = m_schemasTaken](const Lines& lines) {
            if (generation == m_generation) {
                for (const auto& [id, line] : lines)
                    if (!line.pending || schemas == m_schemasTaken) // else its schema may have arrived meanwhile
                        m_lines.insert(id, new Line(line));
                emit linesChanged();
            }
            makeLines();
        });
}

} // namespace models::messages
