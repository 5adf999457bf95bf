#include "models/serdes/wrapping.h"

#include "models/base/text_conversion.h"
#include "models/serdes/decoder.h"
#include "models/serdes/json_reader.h"
#include "models/serdes/json_value.h"
#include "models/serdes/text.h"

#include <QScopeGuard>
#include <array>
#include <zlib.h>
#include <zstd.h>

namespace models::serdes {
namespace {

constexpr std::size_t kLayersMax = 4;
constexpr std::size_t kPieceBytes = 16 << 10;
constexpr int kGzipWindowBits = MAX_WBITS + 16;

z_stream zlibStreamOf(std::string_view bytes) {
    z_stream stream{};
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): zlib only reads it.
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream.avail_in = static_cast<uInt>(bytes.size());
    return stream;
}

/// A gzip file may have several members.
bool unpackDeflate(std::string_view packed, bool isGzip, std::string& to) {
    z_stream stream = zlibStreamOf(packed);
    if (inflateInit2(&stream, isGzip ? kGzipWindowBits : MAX_WBITS) != Z_OK)
        return false;
    const auto end = qScopeGuard([&stream] { inflateEnd(&stream); });
    std::array<char, kPieceBytes> piece; // NOLINT(cppcoreguidelines-pro-type-member-init)
    int state = Z_OK;
    while (state == Z_OK && to.size() <= kUnpackedMax) {
        stream.next_out = reinterpret_cast<Bytef*>(piece.data());
        stream.avail_out = piece.size();
        state = inflate(&stream, Z_NO_FLUSH);
        to.append(piece.data(), piece.size() - stream.avail_out);
        if (state == Z_STREAM_END && stream.avail_in > 0)
            state = isGzip ? inflateReset(&stream) : Z_DATA_ERROR;
    }
    return state == Z_STREAM_END;
}

bool unpackZstd(std::string_view packed, std::string& to) {
    // Making a context takes longer than unpacking a small message.
    thread_local const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
    ZSTD_DCtx_reset(context.get(), ZSTD_reset_session_only);
    ZSTD_inBuffer input{packed.data(), packed.size(), 0};
    std::array<char, kPieceBytes> piece; // NOLINT(cppcoreguidelines-pro-type-member-init)
    while (to.size() <= kUnpackedMax) {
        ZSTD_outBuffer output{piece.data(), piece.size(), 0};
        const std::size_t left = ZSTD_decompressStream(context.get(), &output, &input);
        to.append(piece.data(), output.pos);
        if (ZSTD_isError(left) != 0 || (input.pos == input.size && (left == 0 || output.pos < output.size)))
            return left == 0;
    }
    return false;
}

Wrapping wrappingOf(std::string_view bytes) {
    return bytes[0] == '\x1f'                           ? Wrapping::Gzip
           : bytes[0] == 'x'                            ? Wrapping::Zlib
           : bytes[0] == '('                            ? Wrapping::Zstd
           : bytes[0] == '"'                            ? Wrapping::JsonString
           : bytes.contains('-') || bytes.contains('_') ? Wrapping::Base64Url
                                                        : Wrapping::Base64;
}

bool openLayer(Wrapping layer, std::string_view bytes, std::string& to) {
    if (layer == Wrapping::Zstd)
        return unpackZstd(bytes, to);
    if (layer == Wrapping::Gzip || layer == Wrapping::Zlib)
        return unpackDeflate(bytes, layer == Wrapping::Gzip, to);
    if (layer == Wrapping::JsonString) {
        JsonValue text;
        QString problem;
        if (readJson(asByteArray(bytes), &text, &problem))
            to = text.text;
        return isJsonGroup(to);
    }
    to = anyBase64Bytes(bytes).value_or(std::string());
    // JSON lines, and JSON that has a NaN, are worth searching, too.
    const auto text = withoutLeadingSpace(to);
    if (std::string unpacked; to.starts_with('x'))
        return unpackDeflate(to, false, unpacked) || unpacked.size() > kUnpackedMax;
    return ((text.starts_with('{') || text.starts_with('[')) && looksLikeText(asByteArray(to), false) &&
            (isJsonGroup(to) || text.contains('"'))) ||
           (mayBeWrapped(to) && (to[0] == '\x1f' || to[0] == '('));
}

std::string packDeflate(std::string_view bytes, bool isGzip) {
    constexpr int kMemoryLevel = 8;
    z_stream stream = zlibStreamOf(bytes);
    if (deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, isGzip ? kGzipWindowBits : MAX_WBITS, kMemoryLevel,
                     Z_DEFAULT_STRATEGY) != Z_OK)
        throw std::bad_alloc();
    std::string packed(deflateBound(&stream, stream.avail_in), '\0');
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    deflate(&stream, Z_FINISH);
    packed.resize(stream.total_out);
    deflateEnd(&stream);
    return packed;
}

} // namespace

std::optional<std::string> anyBase64Bytes(std::string_view text) {
    const auto decoded = QByteArray::fromBase64Encoding(
        asByteArray(text).replace('\n', "").replace('\r', "").replace('-', '+').replace('_', '/'),
        QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(decoded.decoded.toStdString()) : std::nullopt;
}

std::string_view withoutLeadingSpace(std::string_view text) {
    text.remove_prefix(bomLength(text));
    return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

bool isJsonGroup(std::string_view bytes) {
    const auto first = bytes.find_first_not_of(" \t\r\n");
    return first != std::string_view::npos && (bytes[first] == '{' || bytes[first] == '[') &&
           checkJson(asByteArray(bytes));
}

QString Unwrapped::title() const {
    const QStringList names{QStringLiteral("gzip"),
                            QStringLiteral("zlib"),
                            QStringLiteral("zstd"),
                            QStringLiteral("base64"),
                            QStringLiteral("base64url"),
                            DecoderText::tr("a JSON string"),
                            DecoderText::tr("a private format")};
    QString title;
    for (const Wrapping layer : layers) {
        const QString& name = names.at(static_cast<int>(layer));
        title = title.isEmpty() ? name : DecoderText::tr("%1 in %2").arg(name, title);
    }
    return title;
}

Unwrapped unwrap(std::string_view bytes) {
    Unwrapped result;
    for (; mayBeWrapped(bytes); bytes = result.bytes) {
        const Wrapping layer = wrappingOf(bytes);
        std::string inner;
        const bool isOpen = openLayer(layer, bytes, inner);
        const bool isTooLarge = inner.size() > kUnpackedMax;
        // Only gzip and zstd have a signature that other data does not have by chance.
        if (!isOpen && !isTooLarge && layer != Wrapping::Gzip && layer != Wrapping::Zstd)
            break;
        result.layers.push_back(layer);
        if (isTooLarge)
            result.problem = DecoderText::tr("Cannot decode this: %1.").arg(toText({Fault::Kind::Size}, 0));
        else if (!isOpen)
            result.problem = DecoderText::tr("The value is %1, but it is damaged or cut off.").arg(result.title());
        else if (result.layers.size() > kLayersMax)
            result.problem = DecoderText::tr("The value is wrapped more than %1 times.").arg(kLayersMax);
        result.bytes = result.problem.isEmpty() ? std::move(inner) : std::string();
    }
    return result;
}

std::expected<std::string, QString> Unwrapped::wrapped(std::string changed) const {
    if (encode && !layers.empty() && layers.front() != Wrapping::Program) // The layers are behind a registry's framing.
        return encode(changed);
    for (auto layer = layers.rbegin(); layer != layers.rend(); ++layer) {
        if (*layer == Wrapping::Program)
            return encode(changed);
        std::string outer;
        if (*layer == Wrapping::Base64) {
            appendBase64(outer, changed);
        } else if (*layer == Wrapping::Base64Url) {
            outer = asByteArray(changed)
                        .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals)
                        .toStdString();
        } else if (*layer == Wrapping::JsonString) {
            appendJsonText(outer, changed);
        } else if (*layer == Wrapping::Zstd) {
            outer.resize(ZSTD_compressBound(changed.size()));
            outer.resize(
                ZSTD_compress(outer.data(), outer.size(), changed.data(), changed.size(), ZSTD_CLEVEL_DEFAULT));
        } else {
            outer = packDeflate(changed, *layer == Wrapping::Gzip);
        }
        changed = std::move(outer);
    }
    return changed;
}

} // namespace models::serdes
