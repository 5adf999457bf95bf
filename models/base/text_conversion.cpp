#include "models/base/text_conversion.h"

#include <cerrno>
#include <cstdint>
#include <memory>
#ifdef _WIN32
#include "embedded-broker/platform/windows_only.h"
#else
#include <iconv.h>
#endif

namespace models {

std::optional<std::string> convertText(std::string_view bytes, std::string_view from, std::string_view to) {
#ifdef _WIN32
    return platform::convertText(bytes, from, to);
#else
    iconv_t opened = ::iconv_open(std::string(to).c_str(), std::string(from).c_str());
    if (reinterpret_cast<std::intptr_t>(opened) == -1)
        return std::nullopt;
    const std::unique_ptr<std::remove_pointer_t<iconv_t>, int (*)(iconv_t)> converter(opened, &::iconv_close);
    std::string text;
    char* in = const_cast<char*>(bytes.data()); // iconv only reads it
    std::array<char, 4096> piece{};
    for (std::size_t left = bytes.size(); left > 0;) {
        char* out = piece.data();
        std::size_t room = piece.size();
        if (::iconv(converter.get(), &in, &left, &out, &room) == SIZE_MAX && errno != E2BIG)
            return std::nullopt;
        text.append(piece.data(), out);
    }
    // Some encodings hold the last letter back, because an accent may follow it.
    char* out = piece.data();
    std::size_t room = piece.size();
    ::iconv(converter.get(), nullptr, nullptr, &out, &room);
    text.append(piece.data(), out);
    return text;
#endif
}

} // namespace models
