#include "models/formats/import_text.h"

#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/files.h"
#include "models/base/file_text.h"
#include "models/formats/text.h"

#include <QFile>
#include <QStringList>
#include <algorithm>
#include <utility>
#include <zlib.h>
#include <zstd.h>

namespace models::formats {

namespace {

constexpr qsizetype kPiece = 1 << 20;

/// Undoes a compression, a piece at a time: a few bytes may stand for gigabytes.
class Unpacker {
public:
    enum class State { More, NeedsInput, Damaged }; ///< More: call again before other bytes are given
    virtual ~Unpacker() = default;
    virtual State take(std::string_view& in, std::string& out) = 0;
    [[nodiscard]] virtual bool complete() const = 0; ///< nothing is missing at its end
};

class Gunzip : public Unpacker {
public:
    Gunzip() { m_good = ::inflateInit2(&m_stream, 16 + MAX_WBITS) == Z_OK; }
    ~Gunzip() override { ::inflateEnd(&m_stream); }
    State take(std::string_view& in, std::string& out) override {
        if (m_ended && in.empty())
            return State::NeedsInput;
        if (m_ended) // several files in one, as `cat a.gz b.gz` makes it
            m_good = ::inflateReset(&m_stream) == Z_OK;
        m_stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(in.data()));
        m_stream.avail_in = static_cast<uInt>(in.size());
        out.resize(kPiece);
        m_stream.next_out = reinterpret_cast<Bytef*>(out.data());
        m_stream.avail_out = kPiece;
        const int code = m_good ? ::inflate(&m_stream, Z_NO_FLUSH) : Z_DATA_ERROR;
        out.resize(kPiece - m_stream.avail_out);
        in.remove_prefix(in.size() - m_stream.avail_in);
        m_ended = code == Z_STREAM_END;
        if (code != Z_OK && code != Z_STREAM_END && code != Z_BUF_ERROR)
            return State::Damaged;
        return !in.empty() || (m_stream.avail_out == 0 && !m_ended) ? State::More : State::NeedsInput;
    }
    [[nodiscard]] bool complete() const override { return m_ended; }

private:
    z_stream m_stream{};
    bool m_good = false;
    bool m_ended = false;
};

class Unzstd : public Unpacker {
public:
    State take(std::string_view& in, std::string& out) override {
        ZSTD_inBuffer from{in.data(), in.size(), 0};
        out.resize(kPiece);
        ZSTD_outBuffer to{out.data(), out.size(), 0};
        const std::size_t left = ::ZSTD_decompressStream(m_stream.get(), &to, &from);
        out.resize(to.pos);
        in.remove_prefix(from.pos);
        if (::ZSTD_isError(left) != 0)
            return State::Damaged;
        m_complete = left == 0;
        return !in.empty() || (to.pos == to.size && !m_complete) ? State::More : State::NeedsInput;
    }
    [[nodiscard]] bool complete() const override { return m_complete; }

private:
    std::unique_ptr<ZSTD_DStream, decltype(&::ZSTD_freeDStream)> m_stream{::ZSTD_createDStream(), ::ZSTD_freeDStream};
    bool m_complete = false;
};

} // namespace

struct ImportText::Private {
    Private(const QString& path, const QString& encoding)
        : file(path)
        , decoder(encoding) {}
    QFile file;
    FileDecoder decoder;
    QString error;
    QStringList form;
    qint64 read = 0;
    bool begun = false;
    bool crLineEndings = false; ///< lines end in a carriage return alone
    bool decoding = false;      ///< The decoder has seen the first piece.
    std::unique_ptr<Unpacker> unpacker;
    std::string piece;
    std::string_view packed; ///< of the piece: not unpacked yet
    std::string unpacked;
    bool inside = false; ///< the unpacker has more to give

    bool readPiece(const std::function<void(const char*, qsizetype)>& onBytes) {
        piece.resize(kPiece);
        const qint64 got = file.read(piece.data(), kPiece);
        if (got < 0)
            error = file.errorString();
        else if (got == 0 && unpacker && !unpacker->complete())
            error = Text::tr("it ends in the middle of its %1").arg(form.first());
        else if (got == 0 && !decoder.isComplete())
            error = wrongEncoding();
        if (got <= 0)
            return false;
        read += got;
        if (onBytes)
            onBytes(piece.data(), got);
        packed = {piece.data(), static_cast<std::size_t>(got)};
        if (!begun)
            beginUnpacking(packed);
        return true;
    }
    void beginUnpacking(std::string_view bytes) {
        begun = true;
        if (bytes.starts_with("\x1F\x8B")) {
            unpacker = std::make_unique<Gunzip>();
            form.append(QStringLiteral("gzip"));
        } else if (bytes.starts_with("\x28\xB5\x2F\xFD")) {
            unpacker = std::make_unique<Unzstd>();
            form.append(QStringLiteral("zstd"));
        }
    }
    /// Lines that end as on an old Mac, and the fence that stands around what was copied from a page: its line stays,
    /// empty.
    void tidy(std::string& text, std::size_t from) {
        crLineEndings = text.find('\r', from) != std::string::npos && text.find('\n', from) == std::string::npos;
        if (std::string_view(text).substr(from).starts_with("```"))
            text.erase(from, std::min(text.find_first_of("\r\n", from), text.size()) - from);
    }
    [[nodiscard]] QString wrongEncoding() const {
        return Text::tr("it is not %1 text; choose the file's encoding (--encoding), or save it as UTF-8")
            .arg(decoder.encoding());
    }
};

ImportText::ImportText(const QString& path, const QString& encoding)
    : m_private(std::make_unique<Private>(path, encoding)) {}
ImportText::~ImportText() = default;

bool ImportText::open() {
    constexpr auto kMode = QIODevice::ReadOnly | QIODevice::Unbuffered;
    QFile& file = m_private->file;
    const std::string path = QFile::encodeName(file.fileName()).toStdString();
    const int scratch = platform::isScratchPath(path) ? platform::openForCLibrary(path) : -1;
    if (!(scratch >= 0 ? file.open(scratch, kMode, QFile::AutoCloseHandle) : file.open(kMode)))
        m_private->error = file.errorString();
    return m_private->error.isEmpty();
}

bool ImportText::more(std::string& to) {
    while (m_private->error.isEmpty()) {
        if (!m_private->inside && !m_private->readPiece(onBytes))
            return false;
        std::string_view text = m_private->packed;
        if (m_private->unpacker) {
            const auto state = m_private->unpacker->take(m_private->packed, m_private->unpacked);
            if (state == Unpacker::State::Damaged) {
                m_private->error = Text::tr("its %1 is damaged").arg(m_private->form.first());
                return false;
            }
            m_private->inside = state == Unpacker::State::More;
            text = m_private->unpacked;
        }
        if (text.empty())
            continue;
        const std::size_t before = to.size();
        if (!m_private->decoder.append(text, to)) {
            m_private->error = m_private->wrongEncoding();
            return false;
        }
        const bool first = !std::exchange(m_private->decoding, true);
        if (first && !m_private->decoder.encoding().isEmpty())
            m_private->form.append(m_private->decoder.encoding());
        if (first)
            m_private->tidy(to, before);
        if (m_private->crLineEndings)
            std::replace(to.begin() + static_cast<std::ptrdiff_t>(before), to.end(), '\r', '\n');
        return true;
    }
    return false;
}

QString ImportText::error() const {
    return m_private->error;
}
qint64 ImportText::bytesRead() const {
    return m_private->read;
}
QString ImportText::form() const {
    return m_private->form.join(QStringLiteral(", "));
}

} // namespace models::formats
