#pragma once
// The name under which Kafka knows a certificate. Whoever includes this links OpenSSL.

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/x509.h>
#include <span>
#include <string>

namespace broker {

/// The value of an attribute as text, with a backslash before each character that Java escapes.
inline std::string escapedAttributeText(const ASN1_STRING* value) {
    unsigned char* utf8 = nullptr;
    const int size = ASN1_STRING_to_UTF8(&utf8, value);
    const std::string text(utf8, utf8 + std::max(size, 0));
    OPENSSL_free(utf8);
    const std::size_t first = text.find_first_not_of(' ');
    const std::size_t last = text.find_last_not_of(' ');
    std::string escaped;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (i < first || i > last || std::string_view(",=+<>#;\"\\").contains(text[i]))
            escaped += '\\';
        escaped += text[i];
    }
    return escaped;
}

/// RFC 2253 has words for only nine attributes. Any other is written as its number and its encoded bytes.
inline std::string attributeAsJavaWritesIt(const X509_NAME_ENTRY* entry) {
    static constexpr std::array<std::pair<int, std::string_view>, 9> kWords{{{NID_commonName, "CN"},
                                                                             {NID_localityName, "L"},
                                                                             {NID_stateOrProvinceName, "ST"},
                                                                             {NID_organizationName, "O"},
                                                                             {NID_organizationalUnitName, "OU"},
                                                                             {NID_countryName, "C"},
                                                                             {NID_streetAddress, "STREET"},
                                                                             {NID_domainComponent, "DC"},
                                                                             {NID_userId, "UID"}}};
    const ASN1_OBJECT* type = X509_NAME_ENTRY_get_object(entry);
    const ASN1_STRING* value = X509_NAME_ENTRY_get_data(entry);
    for (const auto& [id, word] : kWords)
        if (id == OBJ_obj2nid(type))
            return fmt::format("{}={}", word, escapedAttributeText(value));
    std::array<char, 256> number{};
    OBJ_obj2txt(number.data(), static_cast<int>(number.size()), type, 1);
    unsigned char* encoded = nullptr;
    const auto size = static_cast<std::size_t>(std::max(i2d_ASN1_PRINTABLE(value, &encoded), 0));
    std::string text = fmt::format("{}=#{:02x}", number.data(), fmt::join(std::span(encoded, size), ""));
    OPENSSL_free(encoded);
    return text;
}

/// The subject as Java's X500Principal.getName() writes it. OpenSSL's form of RFC 2253 differs in its attributes.
inline std::string subjectAsKafkaWritesIt(const X509* certificate) {
    const X509_NAME* name = X509_get_subject_name(certificate);
    std::string subject;
    int laterPart = -1;
    std::size_t partStart = 0;
    // The parts come in reverse order, but the attributes that share a part keep theirs.
    for (int i = X509_NAME_entry_count(name) - 1; i >= 0; --i) {
        const X509_NAME_ENTRY* entry = X509_NAME_get_entry(name, i);
        const int part = X509_NAME_ENTRY_set(entry);
        if (part == laterPart) {
            subject.insert(partStart, attributeAsJavaWritesIt(entry) + '+');
            continue;
        }
        subject += subject.empty() ? "" : ",";
        partStart = subject.size();
        subject += attributeAsJavaWritesIt(entry);
        laterPart = part;
    }
    return subject;
}

} // namespace broker
