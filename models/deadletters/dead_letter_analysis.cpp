#include "models/deadletters/dead_letter_analysis.h"

#include "models/serdes/decode.h"
#include "models/wire/fetch_reader.h"

#include <QCoreApplication>
#include <QSet>
#include <chrono>

namespace models::deadletters {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

struct Text {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

constexpr auto kWaitTimeout = 15s;
constexpr auto kProgressInterval = 400ms;
constexpr int kShownMax = 160;
constexpr qint64 kSampleMessages = 1000;
constexpr qint64 kSampleOfPartitionMin = 20;

class DeadLetterAnalyzer {
public:
    explicit DeadLetterAnalyzer(const LetterSource& source)
        : m_reader(source) {}

    void take(const client::Record& stored) {
        const auto shown = m_reader.read(stored);
        if (!shown) {
            ++(m_reader.withheldCount() > all.withheld ? all.withheld : all.others);
            return;
        }
        const auto* letter = &shown->failure;
        const auto& record = shown->record;
        ++all.count;
        const QString consumer = letter->connector.isEmpty() ? letter->group : letter->connector;
        const QString id = letter->exception + u'\n' + letter->topic + u'\n' + consumer;
        auto known = m_groups.constFind(id);
        if (known == m_groups.cend()) {
            known = m_groups.insert(id, static_cast<int>(all.groups.size()));
            all.groups.append({letter->source, letter->exception, letter->topic, consumer, 0, record.timestampMs,
                               record.timestampMs});
        }
        auto& group = all.groups[*known];
        ++group.count;
        group.firstMs = std::min(group.firstMs, record.timestampMs);
        group.lastMs = std::max(group.lastMs, record.timestampMs);
        if (all.letters.size() >= Letters::kListedMax)
            return;
        all.letters.append({record.partition, record.offset, record.timestampMs, letter->partition, letter->offset,
                            *known,
                            record.key ? serdes::preview(*record.key, serdes::Format::Automatic, kShownMax) : QString(),
                            *m_messages.insert(serdes::preview(letter->message.section(u'\n', 0, 0).toUtf8(),
                                                               serdes::Format::Text, kShownMax))});
    }
    Letters all;

private:
    LetterReader m_reader;
    QHash<QString, int> m_groups;
    QSet<QString> m_messages; ///< thousands of messages fail in the same words
};

Result<Letters> scanLetters(const client::ClientConfig& config, const LetterSource& source, bool newestOnly,
                            JobControl& control, const std::function<void(const Letters&)>& told) {
    const QString& topic = source.topic;
    auto reader = TRY(wire::openReader(config, topic, true, false, client::RecordReader::Wait::Long));
    const auto state = TRY(reader->topicState(kWaitTimeout));
    QList<client::RecordReader::Start> starts;
    QHash<int, qint64> ends;
    qint64 total = 0, done = 0;
    DeadLetterAnalyzer study(source);
    const qint64 sample =
        std::max(kSampleOfPartitionMin, kSampleMessages / std::max<qint64>(1, state.partitions.size()));
    QList<int> partitions;
    for (const auto& partition : state.partitions)
        partitions.append(partition.partition);
    const auto extents = TRY(wire::committedExtents(*reader, topic, partitions, kWaitTimeout));
    for (const int partition : std::as_const(partitions)) {
        const auto extent = extents[partition];
        if (extent.first >= extent.second)
            continue;
        const qint64 first = newestOnly ? std::max(extent.first, extent.second - sample) : extent.first;
        study.all.sampled = study.all.sampled || first > extent.first;
        starts.append({partition, first});
        ends.insert(partition, extent.second);
        total += extent.second - first;
    }
    if (starts.isEmpty())
        return study.all;
    TRY(reader->assign(starts));
    auto lastTold = Clock::now(), lastRead = lastTold;
    while (!ends.isEmpty()) {
        if (control.cancelled())
            return JobControl::cancelledError();
        const auto batch = TRY(reader->poll(2000, 8 << 20, 200ms));
        for (const auto& record : batch.records) {
            // What came after the reading began belongs to the next one.
            if (const auto end = ends.constFind(record.partition); end == ends.cend() || record.offset >= *end)
                continue;
            study.take(record);
            ++done;
            if (record.offset + 1 >= ends.value(record.partition))
                ends.remove(record.partition);
        }
        for (const int partition : batch.endReached)
            ends.remove(partition);
        const auto now = Clock::now();
        if (!batch.records.isEmpty() || !batch.endReached.isEmpty() || batch.throttled.count() > 0)
            lastRead = now;
        if (now - lastRead > 2 * kWaitTimeout)
            return fail(ErrorCode::TimedOut, Text::tr("read %1").arg(topic),
                        batch.failed.isEmpty() ? Text::tr("no messages were received, although some were expected")
                                               : batch.failed.cbegin()->why);
        control.setProgress(std::min(done, total), total);
        if (told && now - lastTold > kProgressInterval) {
            told(study.all);
            lastTold = Clock::now();
        }
    }
    return study.all;
}

} // namespace

Result<Letters> readLetters(const client::ClientConfig& config, const LetterSource& source, Depth depth,
                            JobControl& control, const std::function<void(const Letters&)>& told) {
    if (depth == Depth::NewestFirst) {
        auto newest = TRY(scanLetters(config, source, true, control, {}));
        if (!newest.sampled || newest.count + newest.withheld == 0)
            return newest;
    }
    return scanLetters(config, source, false, control, told);
}

} // namespace models::deadletters
