#include "models/compose/line_feed.h"

#include "embedded-broker/platform/thread.h"
#include "models/base/format.h"
#include "models/base/text_conversion.h"
#include "models/compose/text.h"
#include "models/formats/import_tools.h"
#include "models/formats/key_separator.h"
#include "models/formats/mask_mark.h"
#include "models/masking/mask_column.h"
#include "models/serdes/json_reader.h"

#include <algorithm>
#include <cstring>
#include <numeric>

namespace models::compose {
namespace {

bool isLoneBracket(std::string_view line) {
    return line == "{" || line == "[";
}

/// Whether the text would be JSON if its open objects and lists were closed.
bool isUnfinishedJson(std::string_view text) {
    QByteArray json = QByteArrayView(text).toByteArray().trimmed();
    QByteArray closers;
    bool isInString = false;
    for (qsizetype i = 0; i < json.size(); ++i) {
        const char each = json.at(i);
        if (each == '"')
            isInString = !isInString;
        else if (isInString)
            i += each == '\\' ? 1 : 0;
        else if (each == '{' || each == '[')
            closers.prepend(each == '{' ? '}' : ']');
        else if (each == '}' || each == ']')
            closers.remove(0, 1);
    }
    if (json.endsWith(','))
        json.chop(1);
    return !closers.isEmpty() && serdes::checkJson(json + closers);
}

/// Whether `line` begins a JSON value that `rest`, the input after it, continues. A single message that is cut short is
/// a usual way to test a consumer.
bool beginsLongerJson(std::string_view line, std::string_view rest) {
    const bool isContinued = !rest.empty() && std::string_view(" \t\",]}").contains(rest.front());
    return isLoneBracket(line) || (isContinued && isUnfinishedJson(line));
}

bool endsWithNull(std::string_view value, std::string_view separator, std::string_view marker) {
    return value.ends_with(marker) && value.substr(0, value.size() - marker.size()).ends_with(separator);
}

/// Removes the first line from `text`, and returns it.
std::string_view takeLine(std::string_view& text) {
    const auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
}

/// A checksum is the sum of these.
quint32 hashOfLine(std::string_view line) {
    return static_cast<quint32>(std::hash<std::string_view>()(line));
}

} // namespace

/// What the reading thread has received and the feed has not taken yet.
struct LineFeed::Inbox {
    static constexpr std::size_t kPieceBytes = 256 << 10, kBytesMax = 2 << 20;
    std::mutex mutex;
    std::condition_variable changed;
    std::string bytes;
    bool isClosed = false; ///< Either side can close it.
    int error = 0;

    void receive(const Read& read) {
        std::vector<char> piece(kPieceBytes);
        for (bool isOpen = true; isOpen;) {
            const std::int64_t count = read(piece.data(), piece.size());
            const int reason = count < 0 ? errno : 0;
            std::unique_lock lock(mutex);
            bytes.append(piece.data(), static_cast<std::size_t>(std::max<std::int64_t>(count, 0)));
            error = reason;
            isClosed = isClosed || count <= 0;
            changed.notify_all();
            changed.wait(lock, [this] { return isClosed || bytes.size() < kBytesMax; });
            isOpen = !isClosed;
        }
    }
};

LineFeed::LineFeed(Options options, Read read, const Draft& draft, const Destination& destination)
    : m_options(std::move(options))
    , m_read(std::move(read))
    , m_isKeyBase64(draft.key.format == PartFormat::Base64)
    , m_isValueBase64(draft.value.format == PartFormat::Base64)
    , m_inbox(std::make_shared<Inbox>()) {
    if (destination.key.schema || destination.value.schema)
        m_encoder.emplace(destination.key.schema, destination.value.schema, false);
}

LineFeed::~LineFeed() {
    const std::scoped_lock lock(m_inbox->mutex);
    m_inbox->isClosed = true;
    m_inbox->changed.notify_all();
}

Result<bool> LineFeed::fill(std::chrono::milliseconds wait) {
    if (m_read)
        platform::startThread("lines", [inbox = m_inbox, read = std::exchange(m_read, {})] { inbox->receive(read); });
    m_buffer.erase(0, m_kept);
    m_at -= m_kept;
    m_scanned -= std::exchange(m_kept, 0);
    std::unique_lock lock(m_inbox->mutex);
    if (!m_inbox->changed.wait_for(lock, wait, [this] { return m_inbox->isClosed || !m_inbox->bytes.empty(); }))
        return false;
    if (m_inbox->bytes.empty() && m_inbox->error != 0)
        return fail(
            ErrorCode::Storage, {},
            Text::tr("the input cannot be read: %1").arg(QString::fromLocal8Bit(std::strerror(m_inbox->error))));
    m_isClosed = m_inbox->bytes.empty();
    m_buffer += m_inbox->bytes;
    m_inbox->bytes.clear();
    m_inbox->changed.notify_all();
    return true;
}

std::optional<quint32> LineFeed::checksumFor(const NumberRanges& wanted) const {
    quint32 checksum = m_confirmedChecksum;
    auto rest = std::string_view(m_buffer).substr(m_at);
    for (qint64 line = m_confirmedLines + 1; line < wanted.lastStart(); ++line) {
        const bool isRead = line <= m_line;
        if (!isRead && (m_isClosed ? rest.empty() : !rest.contains('\n')))
            return std::nullopt;
        const quint32 hash =
            isRead ? m_hashes[static_cast<std::size_t>(line - m_confirmedLines - 1)] : hashOfLine(takeLine(rest));
        checksum += wanted.contains(line) ? 0 : hash;
    }
    return checksum;
}

Result<bool> LineFeed::verifyInput(std::chrono::milliseconds wait) {
    const auto checksum = checksumFor(m_options.wanted);
    if (!checksum && !m_isClosed) {
        TRY(fill(wait));
        return false;
    }
    if (checksum != m_options.checksum) {
        notes.append(
            Text::tr("The output of samsa consume can differ from run to run. If it does no harm to send lines "
                     "twice, as with tombstones, leave out --only-lines. Otherwise compare the input with the "
                     "topic. Next time, save the input to a file first, or use 'samsa import -', which keeps "
                     "a pipe's input."));
        return fail(ErrorCode::Refused, {},
                    Text::tr("the input has changed, so the lines that --only-lines passes over are not those that "
                             "were sent before"));
    }
    m_awaitsChecksum = false;
    return true;
}

void LineFeed::beginBatch() {
    const bool awaitsNothing = m_lastMessageLine <= m_confirmedLines;
    if (awaitsNothing) // Lines that were passed over need no acknowledgement.
        confirmUpTo(m_line);
    if (awaitsNothing || m_hasArrivals) {
        m_kept = m_at;
        m_droppedLines = m_line;
    }
}

Result<bool> LineFeed::next(client::Record& record, std::chrono::milliseconds wait, replay::ReplayControl& control) {
    constexpr int kStepsMax = 1000; // The caller gets its turn even if only empty lines come.
    constexpr std::chrono::milliseconds kSignalDelay{50};
    for (int step = 0; step < kStepsMax && !hasEnded(); ++step) {
        if (m_awaitsChecksum && (m_line + 1 >= m_options.wanted.first() || isDrained())) {
            if (control.stopping() || !TRY(verifyInput(wait)))
                return false;
            continue;
        }
        m_scanned = std::min(m_buffer.find('\n', m_scanned), m_buffer.size());
        m_lineStart = m_at;
        const bool isWhole = m_scanned < m_buffer.size();
        if (m_scanned - m_at > static_cast<std::size_t>(formats::kLineBytesMax)) {
            ++m_line;
            return refuse(Text::tr("it is longer than %1").arg(format::bytes(formats::kLineBytesMax)));
        }
        if (!isWhole && !m_isClosed) {
            if (control.stopping() || !TRY(fill(wait)))
                return false;
            continue;
        }
        // Ctrl+C also ends the program that writes the input, perhaps in the middle of a line.
        if (!isWhole && !control.waitFor(kSignalDelay))
            return false;
        std::string_view line(m_buffer.data() + m_at, m_scanned - m_at);
        m_at = m_scanned += isWhole ? 1 : 0;
        m_hashes.push_back(hashOfLine(line));
        if (line.ends_with('\r'))
            line.remove_suffix(1);
        if (++m_line == 1) {
            line.remove_prefix(bomLength(line));
            TRY(checkFirstLine(line));
        }
        const bool isMessage = !line.empty() || (m_options.key && m_options.nullMarkers.contains(QByteArray()));
        if (!isMessage || !m_options.wanted.contains(m_line))
            continue;
        if (!m_hasMessages || isLoneBracket(line))
            TRY(checkWholeJson(line));
        TRY(parse(line, record));
        record.offset = m_lastMessageLine = m_line;
        m_hasMessages = true;
        return true;
    }
    return false;
}

Result<void> LineFeed::checkFirstLine(std::string_view line) {
    // A table says in its header that it is masked.
    if (line.contains(masking::kMaskColumn.data()))
        m_firstMaskedLine = 1;
    if (m_options.takesAnyText)
        return {};
    if (line.starts_with("\xFF\xFE") || line.starts_with("\xFE\xFF") || line.starts_with("\x1F\x8B") ||
        line.starts_with("\x28\xB5\x2F\xFD"))
        return refuse(Text::tr("the input is compressed or in UTF-16, which samsa import reads"));
    if (line.contains("\"offset\"") && formats::isJson(line) && formats::shapeOf(line) != formats::JsonShape::Value)
        return refuse(Text::tr("it is a whole exported message. To send such messages with their keys and headers, "
                               "use 'samsa import -'. To send each line as a value, add --format text"));
    return {};
}

Result<void> LineFeed::checkWholeJson(std::string_view line) {
    if (m_options.takesAnyText)
        return {};
    if (m_hasMessages) { // Logs and source code have such lines too.
        if (!std::exchange(m_hasWarnedOfJson, true) && m_options.listener)
            m_options.listener(Text::tr("Line %1 seems to begin JSON over several lines, but each line is sent as "
                                        "a message of its own.")
                                   .arg(m_line));
        return {};
    }
    const auto rest = std::string_view(m_buffer).substr(m_at);
    const auto separator = formats::viewOfBytes(m_options.keySeparator);
    const auto at = separator.empty() ? std::string_view::npos : formats::findKeySeparator(line, separator);
    const bool valueBegins = at != std::string_view::npos && beginsLongerJson(line.substr(at + separator.size()), rest);
    if (!valueBegins && !beginsLongerJson(line, rest))
        return {};
    return refuse(Text::tr("it begins JSON over several lines, which would be cut into pieces. Use 'samsa import -' or "
                           "'jq -c'. To send each line as it is, add --format text"));
}

Result<void> LineFeed::store(std::string_view text, bool isBase64, std::optional<QByteArray>& bytes) {
    if (m_options.nullMarkers.contains(QByteArrayView(text))) {
        bytes.reset();
        return {};
    }
    if (!bytes)
        bytes.emplace();
    bytes->resize(std::ssize(text));
    text.copy(bytes->data(), text.size());
    if (isBase64)
        bytes = formats::bytesOfBase64(*bytes);
    return bytes ? Result<void>() : refuse(Text::tr("it is not base64"));
}

Result<void> LineFeed::parse(std::string_view line, client::Record& record) {
    record.headers = m_options.headers;
    if (const auto separator = formats::viewOfBytes(m_options.keySeparator); !separator.empty()) {
        const auto at = formats::findKeySeparator(line, separator);
        if (at == std::string_view::npos)
            return refuse(Text::tr("it does not have the key separator"));
        const auto endsLine = [&](const QByteArray& marker) {
            return endsWithNull(line.substr(at + separator.size()), separator, formats::viewOfBytes(marker));
        };
        if (!m_options.takesAnyText && std::ranges::any_of(m_options.nullMarkers, endsLine))
            return refuse(Text::tr("it looks like a tombstone whose key contains the separator, and would overwrite "
                                   "another key. Choose a separator that no key contains. To split each line at its "
                                   "first separator, add --format text"));
        TRY(store(line.substr(0, at), m_isKeyBase64, record.key));
        line.remove_prefix(at + separator.size());
    } else if (m_options.key) {
        TRY(store(formats::viewOfBytes(*m_options.key), m_isKeyBase64, record.key));
    }
    TRY(store(line, m_isValueBase64, record.value));
    if (record.value && !formats::takeMaskMark(*record.value).isEmpty())
        m_firstMaskedLine = std::min(m_firstMaskedLine, m_line);
    if (!m_encoder)
        return {};
    const auto hadSchema = m_encoder->encode(record, notes);
    if (hadSchema && !*hadSchema)
        return {};
    notes.append(hadSchema ? Text::tr("It names a schema already.") : hadSchema.error());
    return refuse(Text::tr("it does not fit the schema"));
}

Error LineFeed::refusalOf(qint64 line, const Error& error) {
    const QString clause = error.why.endsWith(u'.') ? error.why.chopped(1) : error.why;
    return fail(error.code, {}, Text::tr("line %1 was not sent: %2").arg(QString::number(line), clause),
                error.kafkaCode)
        .error();
}

std::unexpected<Error> LineFeed::refuse(const QString& why) {
    m_at = m_scanned = m_lineStart;
    m_hashes.resize(static_cast<std::size_t>(m_line - 1 - m_confirmedLines));
    return std::unexpected(refusalOf(m_line--, fail(ErrorCode::Invalid, {}, why).error()));
}

void LineFeed::confirm(qint64 next) {
    confirmUpTo(next > m_lastMessageLine ? m_line : next - 1);
    m_hasArrivals = true;
}

void LineFeed::confirmUpTo(qint64 line) {
    if (line <= m_confirmedLines)
        return;
    const auto end = m_hashes.begin() + (line - m_confirmedLines);
    m_confirmedChecksum = std::accumulate(m_hashes.begin(), end, m_confirmedChecksum);
    m_hashes.erase(m_hashes.begin(), end);
    m_confirmedLines = line;
}

void LineFeed::finish(const Remainder& lost, qint64 uncertain, bool wasInterrupted) {
    const NumberRanges all = lost.all();
    m_linesBeforeLoss = all.isEmpty() ? m_line : all.first() - 1;
    m_uncertain = uncertain;
    m_remainder = lost;
    if (!hasEnded() || wasInterrupted)
        m_remainder.notSent.add(m_options.wanted.startingAt(m_line + 1));
}

NumberRanges LineFeed::linesToContinue() const {
    NumberRanges lines = m_remainder.all();
    lines.add(m_options.wanted.startingAt(m_line + 1));
    return lines;
}

void LineFeed::goBackTo(qint64 line) {
    if (line > m_lastMessageLine)
        return;
    auto rest = std::string_view(m_buffer).substr(m_kept);
    for (m_line = m_droppedLines; m_line + 1 < line; ++m_line)
        takeLine(rest);
    m_hashes.resize(static_cast<std::size_t>(m_line - m_confirmedLines));
    m_at = m_scanned = m_buffer.size() - rest.size();
    m_lastMessageLine = m_line;
}

} // namespace models::compose
