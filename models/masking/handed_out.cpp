#include "models/masking/handed_out.h"

#include "models/base/file_writer.h"
#include "models/masking/pseudonyms.h"
#include "models/masking/rule_path.h"

#include <QFileInfo>
#include <algorithm>
#include <atomic>
#include <ctime>

namespace models::masking {
namespace {

// A slot has the upper bits of a digest, and below them the hour since 1970 in which it was last added.
constexpr std::uint64_t kHourMask = (1 << 20) - 1;
constexpr std::size_t kBucketSlots = 8;
constexpr std::size_t kFieldBuckets = 1 << 9; ///< Fields have their own, so that a large export cannot displace them.
constexpr std::size_t kValueBuckets = 1 << 16;
constexpr std::size_t kSlots = (kFieldBuckets + kValueBuckets) * kBucketSlots;
constexpr qint64 kFileBytes = kSlots * sizeof(std::uint64_t);

std::uint64_t currentHour() {
    return static_cast<std::uint64_t>(std::time(nullptr) / 3600) & kHourMask;
}

std::chrono::hours ageOf(std::uint64_t slot, std::uint64_t hour) {
    return std::chrono::hours(hour - std::min(hour, slot & kHourMask));
}

std::uint64_t load(std::uint64_t& slot) {
    return std::atomic_ref(slot).load(std::memory_order_relaxed);
}

/// Programs such as jq print 12.50 as 12.5, and 12.0 as 12.
std::string_view withoutTrailingZeros(std::string_view text) {
    if (!text.ends_with('0') || !text.contains('.') || text.find_first_not_of("-.0123456789") != std::string_view::npos)
        return text;
    text = text.substr(0, text.find_last_not_of('0') + 1);
    return text.substr(0, text.size() - (text.ends_with('.') ? 1 : 0));
}

std::uint64_t digestOf(HandedOut::Kind kind, std::string_view text) {
    return sipHash({static_cast<std::uint64_t>(kind), 0}, withoutTrailingZeros(text));
}

/// All bytes are written, because a hole in a mapped file would crash the program on a full disk.
void createTable(const QString& path) {
    // If another process was quicker, its table counts.
    (void)writeFile(path, QByteArray(kFileBytes, '\0'), FileWriter::Existing::Keep);
}

} // namespace

QString HandedOut::fileBeside(const QString& databasePath) {
    return QFileInfo(databasePath).path() + QStringLiteral("/substitutes");
}

std::shared_ptr<HandedOut> HandedOut::open(const QString& path, bool creates) {
    if (creates && !QFileInfo::exists(path))
        createTable(path);
    auto table = std::make_shared<HandedOut>();
    table->m_file.setFileName(path);
    if (!table->m_file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly) || table->m_file.size() != kFileBytes)
        return nullptr;
    uchar* bytes = table->m_file.map(0, kFileBytes);
    if (bytes == nullptr)
        return nullptr;
    table->m_slots = {reinterpret_cast<std::uint64_t*>(bytes), kSlots};
    return table;
}

std::span<std::uint64_t> HandedOut::bucketOf(Kind kind, std::uint64_t digest) const {
    const std::size_t bucket = kind == Kind::Field ? digest % kFieldBuckets : kFieldBuckets + digest % kValueBuckets;
    return m_slots.subspan(bucket * kBucketSlots, kBucketSlots);
}

void HandedOut::add(Kind kind, std::string_view text) {
    const std::uint64_t digest = digestOf(kind, text);
    const std::uint64_t entry = (digest & ~kHourMask) | currentHour();
    const auto bucket = bucketOf(kind, digest);
    for (;;) { // It repeats only if another thread or process has just taken the chosen slot.
        // Among slots of the same age, the digest chooses.
        std::uint64_t* chosen = &bucket[digest / kValueBuckets % kBucketSlots];
        std::uint64_t replaced = load(*chosen);
        for (auto& slot : bucket) {
            const std::uint64_t held = load(slot);
            const bool isSameText = (held ^ entry) <= kHourMask;
            if (isSameText || (held & kHourMask) < (replaced & kHourMask)) {
                chosen = &slot;
                replaced = held;
            }
            if (isSameText)
                break;
        }
        if (replaced == entry || std::atomic_ref(*chosen).compare_exchange_strong(replaced, entry))
            return;
    }
}

HandedOut::Trace HandedOut::find(Kind kind, std::string_view text) const {
    const std::uint64_t digest = digestOf(kind, text);
    const std::uint64_t hour = currentHour();
    bool areAllRecent = true;
    for (auto& slot : bucketOf(kind, digest)) {
        const std::uint64_t held = load(slot);
        const auto age = ageOf(held, hour);
        if ((held ^ digest) <= kHourMask && age <= kLifetime)
            return {age};
        areAllRecent = areAllRecent && age <= kRecent;
    }
    return {std::nullopt, areAllRecent};
}

double HandedOut::estimatedCount() const {
    constexpr std::size_t kSampledBuckets = 32;
    const auto sample = m_slots.last(kSampledBuckets * kBucketSlots);
    const auto used = std::ranges::count_if(sample, [](std::uint64_t& slot) { return load(slot) != 0; });
    return static_cast<double>(used + 1) * kValueBuckets / kSampledBuckets;
}

std::string plainPathOf(const QString& field) {
    const auto name = serdes::parseFieldName(field);
    if (!name)
        return {};
    std::string path = serdes::toText(FieldName{name->part}).toStdString();
    for (const auto& step : name->steps)
        if (!isAny(step) && !isIndex(step))
            path.append(".").append(step.name);
    return path;
}

} // namespace models::masking
