#pragma once
// What Samsa remembers of the content of a file or a pipe: a digest of each line, or of whatever else the input
// consists of. A run compares each line with its plan, and a later import compares its input with what was sent. A
// digest takes eight bytes. It detects accidents, not forgery. Values; any thread.

#include "models/base/error.h"

#include <QList>
#include <algorithm>
#include <memory>
#include <optional>
#include <string_view>

struct evp_md_ctx_st;

namespace models::replay {

class InputDigests {
public:
    using Digest = quint64;
    static Digest of(std::string_view line) { return std::hash<std::string_view>()(line); }

    /// Adds the next line. Lines are numbered from 1.
    void add(std::string_view line) { m_digests.append(of(line)); }
    /// Adds the lines that follow.
    void add(const InputDigests& later) { m_digests += later.m_digests; }
    [[nodiscard]] bool matches(qint64 number, std::string_view line) const {
        return number <= m_digests.size() && m_digests.at(number - 1) == of(line);
    }
    /// The number of the first line that differs or that either input lacks, if there is one among the first `count`.
    [[nodiscard]] std::optional<qint64> firstDifference(const InputDigests& other, qint64 count) const;
    /// One digest of the first `count` lines, or of all if there are fewer.
    [[nodiscard]] Digest ofFirst(qint64 count) const {
        const auto lines = static_cast<std::size_t>(std::clamp<qint64>(count, 0, m_digests.size()));
        return of({reinterpret_cast<const char*>(m_digests.constData()), lines * sizeof(Digest)});
    }
    /// The digests of the first `count` lines, in ascending order.
    [[nodiscard]] QList<Digest> sorted(qint64 count) const;

    [[nodiscard]] Result<void> save(const QString& path) const;
    /// Returns nothing if the file is missing, or if a program with another hash function has written it.
    static std::optional<InputDigests> load(const QString& path);

private:
    QList<Digest> m_digests;
};

/// The SHA-256 of all bytes of an input, by which every computer and every version of Samsa recognizes it.
class InputFingerprint {
public:
    InputFingerprint();
    void add(const char* bytes, qsizetype size);
    /// It ends the calculation.
    QByteArray hexadecimal();

private:
    std::shared_ptr<evp_md_ctx_st> m_context;
};

} // namespace models::replay
