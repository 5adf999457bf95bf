#include "models/replay/file_source.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/client/bulk_producer.h"
#include "models/formats/decoded_edits.h"
#include "models/formats/import_encoder.h"
#include "models/registry/registry.h"
#include "models/replay/piped_input.h"
#include "models/replay/text.h"
#include "models/serdes/decode.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QPromise>
#include <algorithm>
#include <set>

namespace models::replay {

namespace {

constexpr qint64 kProgressInterval = 20'000; ///< messages
constexpr std::size_t kMaskedFieldsMax = 100;

std::unexpected<Error> unreadable(const QString& path, const QString& why) { return fail(ErrorCode::Storage, Text::tr("read %1").arg(path), why); }
std::unexpected<Error> anotherFile(const QString& path) {
    return fail(ErrorCode::ChangedMeanwhile, Text::tr("read %1").arg(path),
                Text::tr("the file has changed since the plan was made"));
}

void count(const client::Record& record, FileFacts& facts) {
    ++facts.messages;
    const qint64 bytes = record.sizeBytes();
    facts.bytes += bytes;
    facts.largestBytes = std::max(facts.largestBytes, bytes);
    facts.keyless += record.key ? 0 : 1;
    facts.tombstones += record.value ? 0 : 1;
    facts.placed += record.partition >= 0 ? 1 : 0;
    facts.highestPartition = std::max(facts.highestPartition, record.partition);
    if (record.timestampMs >= 0) {
        facts.oldestMs = facts.oldestMs < 0 ? record.timestampMs : std::min(facts.oldestMs, record.timestampMs);
        facts.newestMs = std::max(facts.newestMs, record.timestampMs);
    }
}

/// Makes the messages that are to be sent of a file's units. The plan and the run use it alike.
class UnitReader {
public:
    UnitReader(const FileFacts& facts, bool looksAtDecoded)
        : m_format(facts.format)
        , m_options(facts.options) {
        if (looksAtDecoded)
            m_decoded.emplace(registry::Registry::of(facts.target.config), facts.target.topic, m_options.usesDecoded);
    }

    /// It returns no message for one whose transaction was not committed.
    formats::MessageRead read(const formats::ImportUnit& unit, formats::ExportCounts& counts, QStringList& caveats) {
        formats::ExportNotes notes;
        auto message = messageOf(unit, m_format, caveats, notes);
        if (!message || !*message)
            return message;
        if (notes.transaction != formats::TransactionState::Committed) {
            (notes.transaction == formats::TransactionState::Aborted ? counts.aborted : counts.open).add(unit.line);
            return std::nullopt;
        }
        if (m_decoded)
            TRY(m_decoded->apply(**message, notes, unit.line, counts, caveats));
        formats::takeKeyFromValue(**message, m_options, caveats);
        return message;
    }

private:
    const formats::ImportFormat m_format;
    const formats::ImportOptions m_options;
    std::optional<formats::DecodedEdits> m_decoded;
};

/// A program that is killed leaves whole buffers of its output behind.
constexpr qint64 kPipeBufferBytes = 4096;

/// Unlike JSON, text does not show where it was cut.
bool mayBeCutShort(const FileFacts& facts, char lastByte) {
    using Content = formats::ImportFormat::Content;
    const bool isText = facts.format.framing == formats::Framing::Rows || facts.format.content == Content::Text ||
                        facts.format.content == Content::Console;
    return isText && lastByte != '\n' && facts.sizeBytes >= kPipeBufferBytes;
}

/// A message that was made a tombstone has lost the substitutes of its value.
bool holdsSubstitutes(const client::Record& record) {
    const auto isStillThere = [&record](const QString& field) { return record.value || !field.startsWith(u"value"); };
    return record.mask && std::ranges::any_of(record.mask->fields, isStillThere);
}

/// Empty = the unit is a message that can be sent, or nothing at all.
QString judge(const formats::ImportUnit& unit, UnitReader& reader, FileFacts& facts, std::set<QString>& maskedFields) {
    auto message = reader.read(unit, facts.exported, facts.caveats);
    if (!message)
        return message.error();
    if (!*message)
        return {};
    if (const auto refused = client::BulkProducer::cannotSend(**message))
        return refused->why;
    client::Record encoded = **message;
    if (encoded.mask && maskedFields.size() < kMaskedFieldsMax)
        maskedFields.insert(encoded.mask->fields.begin(), encoded.mask->fields.end());
    facts.isMasked = facts.isMasked || holdsSubstitutes(encoded);
    if (facts.encoder) {
        const auto hadSchema = facts.encoder->encode(encoded, facts.caveats);
        if (!hadSchema)
            return hadSchema.error();
        facts.alreadyEncoded += *hadSchema ? 1 : 0;
    }
    count(encoded, facts);
    if (facts.first.size() < FileFacts::kFirstMax)
        facts.first.append(std::move(**message));
    return {};
}

} // namespace

Result<FileFacts> inspectFile(const QString& path, ReplayControl& control, const formats::ImportOptions& options,
                              const formats::ImportTarget& target) {
    auto format = formats::recognise(path, options);
    if (!format)
        return std::unexpected(format.error());
    const QFileInfo info(path);
    FileFacts facts;
    facts.format = std::move(*format);
    facts.options = options;
    facts.target = target;
    if (options.encodes()) {
        facts.encoder = TRY(formats::ImportEncoder::open(target, options, facts.format));
        for (const bool ofKey : {true, false}) {
            if (const auto& schema = facts.encoder->schema(ofKey)) {
                (ofKey ? facts.keyEncoding : facts.valueEncoding) = schema->description();
                facts.findings += schema->findings;
            }
        }
    }
    facts.sizeBytes = info.size();
    facts.modifiedMs = info.lastModified().toMSecsSinceEpoch();
    formats::ImportUnits units(path, facts.format.framing, facts.format.separator);
    if (!units.open())
        return unreadable(path, units.error());
    InputFingerprint fingerprint;
    char lastByte = '\n';
    units.text().onBytes = [&](const char* bytes, qsizetype size) {
        fingerprint.add(bytes, size);
        lastByte = size > 0 ? bytes[size - 1] : lastByte;
    };
    UnitReader reader(facts, !target.topic.isEmpty());
    std::set<QString> maskedFields;
    formats::ImportUnit unit;
    while (units.next(unit)) {
        facts.digests.add(unit.text);
        if (unit.number % kProgressInterval == 0) {
            if (control.stopping())
                return fail(ErrorCode::Cancelled, Text::tr("read %1").arg(path), Text::tr("stopped"));
            Progress progress;
            progress.waitingFor =
                (unit.number == 1 ? Text::tr("%1 line checked, %2") : Text::tr("%1 lines checked, %2"))
                    .arg(format::count(unit.number),
                         format::percent(
                             facts.sizeBytes > 0 ? double(units.text().bytesRead()) / double(facts.sizeBytes) : 1));
            control.tell(progress);
        }
        if (const QString problem = judge(unit, reader, facts, maskedFields); !problem.isEmpty()) {
            ++facts.problemCount;
            if (facts.problems.size() < FileFacts::kProblemsMax)
                facts.problems.append({unit.line, problem});
        }
    }
    if (!units.error().isEmpty())
        return unreadable(path, units.error());
    if (isPipedInput(path) && units.text().form().isEmpty() && mayBeCutShort(facts, lastByte)) {
        const QString text = Text::tr("The input ends in the middle of a line. If the program that wrote it was "
                                      "stopped early, the last message is cut and others are missing.");
        if (facts.sizeBytes % kPipeBufferBytes == 0)
            facts.findings.append(sending::Finding::harm(operations::HarmKind::DataLoss, text));
        else
            facts.caveats.append(text);
    }
    const QString fieldList = QStringList(maskedFields.begin(), maskedFields.end()).join(u", ");
    if (facts.isMasked)
        facts.caveats.append(Text::tr("The file was exported with masks, so these fields have substitutes in place of "
                                      "their real values: %1.")
                                 .arg(fieldList));
    else if (!maskedFields.empty())
        facts.caveats.append(Text::tr("The file was exported with masks in %1. Its tombstones have no values, so that "
                                      "matters only if their keys were taken from there.")
                                 .arg(fieldList));
    facts.lines = units.number();
    facts.fingerprint = fingerprint.hexadecimal();
    return facts;
}

QFuture<Result<FileFacts>> inspectFileAsync(const QString& path, const formats::ImportOptions& options,
                                            std::shared_ptr<ReplayControl> control,
                                            const formats::ImportTarget& target) {
    auto promise = std::make_shared<QPromise<Result<FileFacts>>>();
    promise->start();
    task::start([path, options, target, promise, control = std::move(control)] {
        promise->addResult(inspectFile(path, *control, options, target));
        promise->finish();
    });
    return promise->future();
}

QString describe(const FileFacts& facts) {
    return Text::tr("%1, %2").arg(facts.format.name, facts.messages == 1
                                                         ? Text::tr("1 message")
                                                         : Text::tr("%1 messages").arg(format::count(facts.messages)));
}

QString describe(const client::Record& record) {
    constexpr qsizetype kShown = 120;
    const auto shown = [](const std::optional<QByteArray>& bytes) {
        if (!bytes)
            return QStringLiteral("null");
        const QString text = serdes::safeText(bytes->left(4 * kShown));
        return text.size() > kShown ? text.left(kShown) + u'…' : text;
    };
    return record.key ? QStringLiteral("%1: %2").arg(shown(record.key), shown(record.value)) : shown(record.value);
}

struct FileSource::Private {
    QString path;
    formats::ImportFormat format;
    std::optional<UnitReader> reader;
    std::shared_ptr<const formats::ImportEncoder> encoder;
    qint64 last = 0;
    InputDigests planned;
    std::unique_ptr<formats::ImportUnits> units;
    qint64 skipBefore = 0;
    QHash<qint64, int> places; ///< of the last poll's messages, by number
};

FileSource::FileSource(std::unique_ptr<Private> from) : d(std::move(from)) {}
FileSource::~FileSource() = default;

Result<std::unique_ptr<Source>> FileSource::open(const QString& path, const FileFacts& facts) {
    const QFileInfo info(path);
    if (!info.isFile())
        return unreadable(path, Text::tr("there is no such file"));
    if (info.size() != facts.sizeBytes || info.lastModified().toMSecsSinceEpoch() != facts.modifiedMs)
        return anotherFile(path);
    auto made = std::make_unique<Private>();
    made->path = path;
    made->format = facts.format;
    made->reader.emplace(facts, facts.options.usesDecoded);
    made->encoder = facts.encoder;
    made->last = facts.lines;
    made->planned = facts.digests;
    return std::unique_ptr<Source>(new FileSource(std::move(made)));
}

Result<void> FileSource::assign(const QList<Start>& starts) {
    d->units = std::make_unique<formats::ImportUnits>(d->path, d->format.framing, d->format.separator);
    d->places.clear();
    if (!d->units->open())
        return unreadable(d->path, d->units->error());
    d->skipBefore = starts.isEmpty() ? 0 : starts.first().offset;
    return {};
}

Result<Source::Batch> FileSource::poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds) {
    Batch batch;
    d->places.clear();
    qint64 bytes = 0;
    formats::ImportUnit unit;
    QStringList caveats; // the plan has shown them
    formats::ExportCounts counts;
    while (batch.records.size() < recordsMax && bytes < bytesMax) {
        if (d->units->number() == d->last || !d->units->next(unit)) {
            if (!d->units->error().isEmpty())
                return unreadable(d->path, d->units->error());
            if (d->units->number() != d->last)
                return anotherFile(d->path);
            batch.endReached.append(0);
            batch.endOffset.insert(0, d->last + 1);
            break;
        }
        if (unit.number < d->skipBefore)
            continue;
        if (!d->planned.matches(unit.number, unit.text))
            return anotherFile(d->path);
        auto message = d->reader->read(unit, counts, caveats);
        if (!message)
            return fail(ErrorCode::Invalid, Text::tr("line %1 of %2").arg(unit.line).arg(d->path), message.error());
        if (!*message)
            continue;
        auto& record = **message;
        if (const auto encoded = d->encoder ? d->encoder->encode(record, caveats) : false; !encoded)
            return fail(ErrorCode::Invalid, Text::tr("line %1 of %2").arg(unit.line).arg(d->path), encoded.error());
        d->places.insert(unit.number, record.partition);
        record.partition = 0; // the file is one partition
        record.offset = unit.number;
        if (record.timestampMs < 0) // as a producer does it: retention would take a message without a time for the oldest of all
            record.timestampMs = QDateTime::currentMSecsSinceEpoch();
        bytes += record.sizeBytes();
        batch.records.append(std::move(record));
    }
    return batch;
}

int FileSource::placeOf(const client::Record& record) const { return d->places.value(record.offset, -1); }

} // namespace models::replay
