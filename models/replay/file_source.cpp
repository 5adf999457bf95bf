#include "models/replay/file_source.h"

#include "models/base/format.h"
#include "models/base/language.h"
#include "models/base/task.h"
#include "models/formats/import_encoder.h"
#include "models/formats/unit_reader.h"
#include "models/replay/file_check.h"
#include "models/replay/piped_input.h"
#include "models/replay/text.h"
#include "models/serdes/decode.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QPromise>
#include <algorithm>

namespace models::replay {

namespace {

std::unexpected<Error> unreadable(const QString& path, const QString& why) { return fail(ErrorCode::Storage, Text::tr("read %1").arg(path), why); }
std::unexpected<Error> anotherFile(const QString& path) {
    return fail(ErrorCode::ChangedMeanwhile, Text::tr("read %1").arg(path),
                Text::tr("the file has changed since the plan was made"));
}

/// A program that is killed leaves whole buffers of its output behind.
constexpr qint64 kPipeBufferBytes = 4096;

/// Unlike JSON, text does not show where it was cut.
bool mayBeCutShort(const FileFacts& facts, char lastByte) {
    using Content = formats::ImportFormat::Content;
    const bool isText = facts.format.framing == formats::Framing::Rows || facts.format.content == Content::Text ||
                        facts.format.content == Content::Console;
    return isText && lastByte != '\n' && facts.sizeBytes >= kPipeBufferBytes;
}

/// Whether a file is read as it was for an earlier plan, and nothing has touched it since.
bool isReadAlike(const FileFacts& now, const FileFacts& earlier) {
    const auto basisOf = [](const FileFacts& facts) {
        return std::tie(facts.sizeBytes, facts.modifiedMs, facts.metadataChangedMs, facts.format, facts.options,
                        facts.target.topic, facts.valueEncoding, facts.keyEncoding, facts.isInEnglish);
    };
    return basisOf(now) == basisOf(earlier);
}

/// What can be said without reading the whole file.
Result<FileFacts> firstFacts(const QString& path, const formats::ImportOptions& options,
                             const formats::ImportTarget& target) {
    FileFacts facts;
    facts.format = TRY(formats::recognise(path, options));
    facts.options = options;
    facts.target = target;
    facts.isInEnglish = !language::differsFromEnglish();
    facts.encoder = TRY(formats::ImportEncoder::open(target, options, facts.format));
    for (const bool ofKey : {true, false}) {
        if (!facts.encoder || !facts.encoder->schema(ofKey))
            continue;
        const auto& schema = *facts.encoder->schema(ofKey);
        (ofKey ? facts.keyEncoding : facts.valueEncoding) = schema.description();
        facts.findings += schema.findings;
    }
    const QFileInfo info(path);
    facts.sizeBytes = info.size();
    facts.modifiedMs = info.lastModified().toMSecsSinceEpoch();
    facts.metadataChangedMs = info.metadataChangeTime().toMSecsSinceEpoch();
    return facts;
}

void reportProgress(formats::ImportUnits& units, qint64 sizeBytes, ReplayControl& control) {
    const double share =
        static_cast<double>(units.text().bytesRead()) / static_cast<double>(std::max<qint64>(sizeBytes, 1));
    Progress progress;
    progress.waitingFor = Text::tr("%1 lines checked, %2").arg(format::count(units.number()), format::percent(share));
    control.tell(progress);
}

} // namespace

Result<FileFacts> inspectFile(const QString& path, ReplayControl& control, const formats::ImportOptions& options,
                              const formats::ImportTarget& target, const std::optional<FileFacts>& earlier) {
    constexpr qint64 kProgressInterval = 20'000; // lines
    auto facts = TRY(firstFacts(path, options, target));
    if (earlier && isReadAlike(facts, *earlier))
        return *earlier;
    formats::ImportUnits units(path, facts.format.textEncoding, facts.format.framing, facts.format.separator);
    if (!units.open())
        return unreadable(path, units.error());
    InputFingerprint fingerprint;
    char lastByte = '\n';
    units.text().onBytes = [&](const char* bytes, qsizetype size) {
        fingerprint.add(bytes, size);
        lastByte = size > 0 ? bytes[size - 1] : lastByte;
    };
    FileCheck check(facts);
    for (formats::ImportUnit unit; units.next(unit);) {
        if (unit.number % kProgressInterval == 0) {
            if (control.stopping())
                return fail(ErrorCode::Cancelled, Text::tr("read %1").arg(path), Text::tr("stopped"));
            reportProgress(units, facts.sizeBytes, control);
        }
        check.add(unit);
    }
    check.finish();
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
    std::optional<formats::UnitReader> reader;
    bool isChecked = false; ///< The plan has found no problem in any line.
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
    made->reader.emplace(facts.format, facts.options,
                         facts.options.usesDecoded ? facts.target : formats::ImportTarget(), facts.encoder);
    made->isChecked = facts.problemCount == 0;
    made->last = facts.lines;
    made->planned = facts.digests;
    return std::unique_ptr<Source>(new FileSource(std::move(made)));
}

Result<void> FileSource::assign(const QList<Start>& starts) {
    d->units =
        std::make_unique<formats::ImportUnits>(d->path, d->format.textEncoding, d->format.framing, d->format.separator);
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
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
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
        unit.isKnownValid = d->isChecked;
        auto message = d->reader->read(unit);
        if (!message)
            return fail(ErrorCode::Invalid, Text::tr("line %1 of %2").arg(unit.line).arg(d->path), message.error());
        if (!*message)
            continue;
        auto& record = **message;
        if (const auto encoded = d->reader->encode(record); !encoded)
            return fail(ErrorCode::Invalid, Text::tr("line %1 of %2").arg(unit.line).arg(d->path), encoded.error());
        if (record.partition >= 0)
            d->places.insert(unit.number, record.partition);
        record.partition = 0; // the file is one partition
        record.offset = unit.number;
        if (record.timestampMs < 0) // as a producer does it: retention would take a message without a time for the oldest of all
            record.timestampMs = nowMs;
        bytes += record.sizeBytes();
        batch.records.append(std::move(record));
    }
    return batch;
}

int FileSource::placeOf(const client::Record& record) const { return d->places.value(record.offset, -1); }

} // namespace models::replay
