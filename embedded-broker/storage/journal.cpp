#include "embedded-broker/storage/journal.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/protocol/crc32c.h"
#include "embedded-broker/storage/bytes.h"
#include "embedded-broker/storage/journal_repair.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>
#include <utility>

namespace broker::storage {
namespace {

// magic 4 | crc 4 (of all that follows) | body length 4 | kind 1 | continues 1 | zero 2 | generation 8 |
// partition 4 | topic id 16 | body
constexpr std::uint32_t kMagic = 0x534D4A31; // "SMJ1"
constexpr std::size_t kEntryHeaderBytes = 44;
constexpr std::size_t kCrcCoversFromByte = 8;
constexpr std::uint32_t kBodyBytesMax = 1U << 30;
constexpr std::size_t kFillPiece = 256U << 10;
constexpr std::uint64_t kFirstFill = 1U << 20; ///< of the first file: soon done
constexpr std::uint64_t kGrowth = 4;           ///< each next one is so many times as long, up to the usual size
constexpr std::uint64_t kGrowthFactor = 4;     ///< times its usual size, for many logs
constexpr std::uint64_t kLongest = 2;          ///< times that, while the other file is needed

constexpr std::uint64_t wholeBlocks(std::uint64_t bytes) {
    return (bytes + Disk::kDirectAlignment - 1) / Disk::kDirectAlignment * Disk::kDirectAlignment;
}

std::uint64_t entryBytes(const JournalEntry& entry) {
    std::uint64_t total = kEntryHeaderBytes;
    for (const auto& piece : entry.pieces)
        total += piece.size();
    return total;
}

/// To `at`, with all that belongs to it. -> how many bytes
std::size_t encodeEntry(const JournalEntry& entry, std::uint64_t generation, bool continues, std::byte* at) {
    auto* body = at + kEntryHeaderBytes;
    for (const auto& piece : entry.pieces)
        body = std::copy_n(piece.data(), piece.size(), body); // GCC 12 makes ranges::copy a loop over single bytes
    const auto size = static_cast<std::size_t>(body - at);
    std::fill_n(at, kEntryHeaderBytes, std::byte{0});
    storeBig(at, kMagic);
    storeBig(at + 8, static_cast<std::uint32_t>(size - kEntryHeaderBytes));
    at[12] = static_cast<std::byte>(entry.kind);
    at[13] = static_cast<std::byte>(continues);
    storeBig(at + 16, generation);
    storeBig(at + 24, entry.key.partition);
    std::memcpy(at + 28, entry.key.topicId.bytes.data(), entry.key.topicId.bytes.size());
    storeBig(at + 4, protocol::crc32c(Bytes(at, size).subspan(kCrcCoversFromByte)));
    return size;
}

struct Decoded {
    JournalEntry entry;
    std::uint64_t generation = 0;
    std::uint64_t size = 0;
    bool continues = false; ///< it was written together with the entry before it
    bool corrected = false; ///< one bit differed from what was written
};

std::optional<Decoded> decodeEntry(const Slice& file, std::uint64_t at) {
    if (file.size() - at < kEntryHeaderBytes)
        return std::nullopt;
    const auto* header = file.data() + at;
    if (loadBig<std::uint32_t>(header) != kMagic)
        return std::nullopt;
    const auto length = loadBig<std::uint32_t>(header + 8);
    if (length > kBodyBytesMax || file.size() - at - kEntryHeaderBytes < length)
        return std::nullopt;
    const auto covered = file.bytes().subspan(at + kCrcCoversFromByte, kEntryHeaderBytes - kCrcCoversFromByte + length);
    if (protocol::crc32c(covered) != loadBig<std::uint32_t>(header + 4))
        return std::nullopt;
    Decoded decoded;
    decoded.entry.kind = static_cast<JournalKind>(header[12]);
    decoded.continues = header[13] != std::byte{0};
    decoded.generation = loadBig<std::uint64_t>(header + 16);
    decoded.entry.key.partition = loadBig<std::int32_t>(header + 24);
    std::memcpy(decoded.entry.key.topicId.bytes.data(), header + 28, 16);
    decoded.entry.pieces = {file.sub(at + kEntryHeaderBytes, length)};
    decoded.size = kEntryHeaderBytes + length;
    return decoded;
}

/// The same; one flipped bit does not hide what was acknowledged.
std::optional<Decoded> readEntry(const Slice& file, std::uint64_t at) {
    auto decoded = decodeEntry(file, at);
    if (decoded)
        return decoded;
    const auto entry = withoutFlippedBit(file.bytes().subspan(at));
    decoded = entry ? decodeEntry(*entry, 0) : std::nullopt;
    if (decoded)
        decoded->corrected = true;
    return decoded;
}

/// The next whole entry from `at` on that begins a write of `generation` or a later one. The write before it was
/// synced, so what lies between is damage. The rest of a torn write, whose blocks arrive in any order, has none.
std::optional<std::uint64_t> nextWrite(const Slice& file, std::uint64_t at, std::uint64_t generation) {
    constexpr std::string_view kMagicText = "SMJ1";
    const auto text = file.text();
    for (at = text.find(kMagicText, at); at != std::string_view::npos; at = text.find(kMagicText, at)) {
        const auto decoded = decodeEntry(file, at);
        if (decoded && !decoded->continues && decoded->generation >= generation)
            return at;
        at += decoded ? decoded->size : 1;
    }
    return std::nullopt;
}

} // namespace

Journal::Journal(Disk& disk, std::string directory, std::uint64_t fileBytes)
    : m_disk(disk)
    , m_directory(std::move(directory))
    , m_fileBytes(fileBytes)
    , m_fileBytesMax(fileBytes * kGrowthFactor)
    , m_fillTo(std::min(kFirstFill, fileBytes)) {}

std::string Journal::path(int file) const { return fmt::format("{}/.samsa-journal-{}", m_directory, file); }

std::string Journal::marksPath() const {
    return m_directory + "/samsa.journal-marks";
}

bool Journal::exists() const {
    return m_disk.exists(path(0)) || m_disk.exists(path(1)) || m_disk.exists(marksPath());
}

Result<std::vector<JournalEntry>> Journal::read(int file, const JournalMarks& expected) {
    const auto& mark = expected.files[static_cast<std::size_t>(file)];
    auto& found = m_marks.files[static_cast<std::size_t>(file)];
    std::vector<JournalEntry> entries;
    if (!m_disk.exists(path(file))) {
        if (mark.generation != 0)
            m_damage = fmt::format("{} is missing", path(file));
        return entries;
    }
    const auto opened = TRY(m_disk.open(path(file), OpenMode::Read));
    const auto size = TRY(opened->size());
    std::vector<std::byte> bytes(std::min<std::uint64_t>(size, 1ULL << 32));
    const auto length = TRY(opened->readAt(0, bytes));
    bytes.resize(length);
    const auto slice = Slice::take(std::move(bytes));
    for (std::uint64_t at = 0;;) {
        // An entry of another generation is left over from the file's earlier use.
        if (auto decoded = readEntry(slice, at);
            decoded && (entries.empty() || decoded->generation == found.generation)) {
            // Beyond the mark, the difference may be the last piece of a write that a power cut has torn.
            if (decoded->corrected && decoded->generation == mark.generation && at + decoded->size <= mark.end)
                log::notice("storage", "corrected a flipped bit while reading the journal entry at byte {}", at);
            at += decoded->size;
            found = {decoded->generation, at};
            entries.push_back(std::move(decoded->entry));
            continue;
        }
        const auto next = nextWrite(slice, at + 1, std::max(found.generation, mark.generation));
        if (!next)
            break;
        m_damage = fmt::format("{} is damaged from byte {} to {}", path(file), at, *next);
        at = *next;
    }
    const bool earlierRun = !entries.empty() && found.generation < expected.firstGeneration;
    if (earlierRun || (mark.end > 0 && std::pair(found.generation, found.end) < std::pair(mark.generation, mark.end)))
        m_damage = fmt::format("{} is damaged or an older copy: its latest entries are missing", path(file));
    // What an earlier use of the file left is void: the logs may have been truncated since.
    if (earlierRun || found.generation < mark.generation)
        entries.clear();
    if (!entries.empty())
        log::info("storage", "{}: {} entries in {} bytes to replay", path(file), entries.size(), found.end);
    return entries;
}

Result<std::map<JournalKey, JournaledPartition>> Journal::recover(std::uint64_t generation) {
    const std::lock_guard lock(m_mutex);
    JournalMarks expected; // earlier releases wrote none
    if (m_disk.exists(marksPath())) {
        const auto text = TRY(readWholeFile(m_disk, marksPath()));
        expected = JournalMarks::decode(asBytes(text)).value_or(JournalMarks{});
    }
    std::array<std::vector<JournalEntry>, 2> files;
    m_generation = generation;
    for (std::size_t i = 0; i < files.size(); ++i) {
        auto entries = TRY(read(static_cast<int>(i), expected));
        files[i] = std::move(entries);
        m_generation = std::max({m_generation, m_marks.files[i].generation, expected.files[i].generation});
    }
    if (m_marks.files[0].generation > m_marks.files[1].generation)
        std::swap(files[0], files[1]);
    std::map<JournalKey, JournaledPartition> partitions;
    for (auto& entries : files) {
        for (auto& entry : entries) {
            switch (entry.kind) {
            case JournalKind::Create: partitions[entry.key].topic = entry.pieces.front().text(); break;
            case JournalKind::Data: partitions[entry.key].batches.push_back(entry.pieces.front()); break;
            case JournalKind::Fresh: partitions.erase(entry.key); break;
            default: return fail(ErrorCode::Corrupt, fmt::format("the journal in {} has an entry of unknown kind", m_directory));
            }
        }
    }
    for (auto& [key, partition] : partitions)
        partition.incomplete = !m_damage.empty();
    return partitions;
}

Result<void> Journal::clear() {
    const std::lock_guard lock(m_mutex);
    // The marks go first, or a crash would look like the loss of a file. The newer file goes last: its Fresh entries
    // void those of the older one.
    const int older = m_marks.files[0].generation > m_marks.files[1].generation ? 1 : 0;
    m_slots = {};
    m_marks = {};
    m_marksFile = nullptr;
    for (const auto& each : {marksPath(), path(older), path(1 - older)}) {
        if (!m_disk.exists(each))
            continue;
        TRY(m_disk.remove(each));
        TRY(m_disk.syncDirectory(m_directory));
    }
    return {};
}

bool Journal::hasRoom(std::uint64_t bytes) {
    const std::lock_guard lock(m_mutex);
    if (bytes > m_fileBytes / 2 || m_syncFailed)
        return false;
    const auto& active = m_slots[static_cast<std::size_t>(m_active)];
    return !active.inUse || active.end + bytes <= m_fileBytesMax * kLongest || (!other().inUse && !other().filling);
}

Result<void> Journal::open(int file) {
    auto& slot = m_slots[static_cast<std::size_t>(file)];
    if (slot.file)
        return {};
    auto opened = TRY(m_disk.openDirect(path(file)));
    TRY(m_disk.syncDirectory(m_directory));
    slot.file = opened;
    return {};
}

Result<void> Journal::markBeginning(int file, std::uint64_t generation) {
    if (!m_marksFile) {
        auto opened = TRY(m_disk.open(marksPath(), OpenMode::Create));
        TRY(m_disk.syncDirectory(m_directory));
        m_marksFile = std::move(opened);
    }
    if (m_marks.firstGeneration == 0)
        m_marks = {generation, {}};
    m_marks.files[static_cast<std::size_t>(file)] = {generation, 0};
    const auto bytes = m_marks.encode();
    TRY(m_marksFile->writeAt(0, asBytes(bytes)));
    return m_marksFile->sync();
}

Result<void> Journal::activate(int file) {
    TRY(open(file));
    auto& slot = m_slots[static_cast<std::size_t>(file)];
    slot.generation = ++m_generation;
    slot.end = 0;
    m_held = 0;
    slot.inUse = true;
    m_active = file;
    m_fillTo = std::min(m_fileBytes, std::max(m_fillTo, slot.filled * kGrowth));
    return {};
}

bool Journal::wantsFill() const {
    const auto& slot = m_slots[static_cast<std::size_t>(next())];
    return !slot.inUse && !slot.filling && slot.filled < m_fillTo && !m_syncFailed;
}

void Journal::fillAhead() {
    static const std::vector<Block> zeros(kFillPiece / sizeof(Block));
    std::unique_lock lock(m_mutex);
    if (!wantsFill())
        return;
    const int index = next();
    auto& slot = m_slots[static_cast<std::size_t>(index)];
    // A piece at a time, once there are entries: a sync of them waits for whatever else the disk has to write.
    const bool first = !m_slots[static_cast<std::size_t>(m_active)].inUse;
    const auto to = first ? wholeBlocks(m_fillTo) : std::min(wholeBlocks(m_fillTo), slot.filled + kFillPiece);
    slot.filling = true; // nobody else touches it until then
    lock.unlock();
    auto fine = open(index);
    auto from = slot.filled;
    while (fine && from < to) {
        const auto piece = std::min<std::uint64_t>(kFillPiece, to - from);
        fine = slot.file->writeAt(from, std::as_bytes(std::span(zeros)).first(piece));
        if (fine)
            fine = slot.file->sync();
        from += fine ? piece : 0;
    }
    if (!fine && fine.error().code != ErrorCode::NoSpace) // whoever has records to write reports a full disk
        log::warning("storage", "cannot prepare the next journal file; no records are affected: {}",
                     fine.error().message);
    lock.lock();
    slot.filling = false;
    slot.filled = from;
    m_filled.notify_all();
    if (!fine)
        slot.file = nullptr; // this handle has told of the failure; whoever writes there next opens its own
}

std::size_t Journal::encode(std::span<const JournalEntry> entries, std::uint64_t bytes) {
    const auto end = m_held + bytes;
    // With a zero behind the last entry: a write that was cut short may have left others there.
    m_blocks.resize(wholeBlocks(end + 1) / sizeof(Block));
    if (constexpr std::size_t kWorthKeeping = 256;
        m_blocks.size() <= kWorthKeeping && m_blocks.capacity() > kWorthKeeping)
        m_blocks.shrink_to_fit();
    auto* const begin = m_blocks.front().bytes.data();
    auto* at = begin + m_held;
    for (const auto& entry : entries)
        at += encodeEntry(entry, m_slots[static_cast<std::size_t>(m_active)].generation, &entry != entries.data(), at);
    std::fill(at, begin + m_blocks.size() * sizeof(Block), std::byte{0});
    return end;
}

Result<Journal::Place> Journal::append(std::span<const JournalEntry> entries) {
    const std::lock_guard appending(m_appending);
    std::unique_lock lock(m_mutex);
    // A Fresh entry may be the first one of all.
    m_filled.wait(lock, [this] { return !m_slots[static_cast<std::size_t>(m_active)].filling; });
    std::uint64_t bytes = 0;
    bool mustFit = false;
    for (const auto& entry : entries) {
        bytes += entryBytes(entry);
        mustFit = mustFit || entry.kind == JournalKind::Data;
    }
    if (m_syncFailed)
        return fail(ErrorCode::IoError, "the journal's last sync failed");
    if (auto* active = &m_slots[static_cast<std::size_t>(m_active)]; !active->inUse) {
        TRY(activate(m_active));
    } else if (mustFit && active->end + bytes > std::min(active->filled, m_fileBytes)) {
        const bool free = !other().inUse && !other().filling;
        if (free && (other().filled >= bytes || active->end + bytes > m_fileBytes)) {
            TRY(activate(1 - m_active));
        } else if (active->end + bytes > m_fileBytesMax * kLongest) {
            return fail(ErrorCode::OutOfRange, "both journal files are in use");
        }
    }
    auto& slot = m_slots[static_cast<std::size_t>(m_active)];
    const auto from = slot.end - m_held;
    const auto held = encode(entries, bytes);
    lock.unlock(); // nobody else changes the active slot
    auto written = slot.end == 0 ? markBeginning(m_active, slot.generation) : Result<void>{};
    if (written)
        written = slot.file->writeAt(from, std::as_bytes(std::span(m_blocks)));
    const auto synced = written ? slot.file->sync() : written;
    if (synced) {
        m_marks.files[static_cast<std::size_t>(m_active)].end = slot.end + bytes;
        const auto marks = m_marks.encode();
        static_cast<void>(m_marksFile->writeAt(0, asBytes(marks))); // marks that lag are still true
    }
    lock.lock();
    if (!written) {
        // Where writes sync, this was the sync. Its first block has entries that others rely on.
        m_syncFailed = written.error().code != ErrorCode::NoSpace;
        return std::unexpected(written.error());
    }
    if (!synced) {
        m_syncFailed = true;
        return std::unexpected(synced.error());
    }
    slot.end += bytes;
    slot.filled = std::max(slot.filled, from + m_blocks.size() * sizeof(Block));
    m_held = held % sizeof(Block);
    if (m_blocks.size() > 1 && m_held > 0)
        m_blocks.front() = m_blocks.back();
    return Place{m_active, slot.generation, slot.end, wantsFill()};
}

void Journal::release(int file) {
    const std::lock_guard lock(m_mutex);
    auto& slot = m_slots[static_cast<std::size_t>(file)];
    if (file != m_active)
        slot.inUse = false;
}

bool Journal::syncFailed() {
    const std::lock_guard lock(m_mutex);
    return m_syncFailed;
}

} // namespace broker::storage
