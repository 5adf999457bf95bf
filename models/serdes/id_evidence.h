#pragma once
// Decides whether bytes that begin like a schema ID carry one. A 64-bit number begins with the same bytes, and its
// other three fit a small schema by chance. The decoder and the copying of schemas both decide here.

#include "models/serdes/framing.h"

namespace models::serdes {

/// How a subject belongs to the keys, or the values, of a topic. The closest comes first.
enum class SubjectTie {
    Own,       ///< TOPIC-key or TOPIC-value
    Related,   ///< TOPIC-RECORD, or the own subject of the topic whose dead letters or retries these are.
    Elsewhere, ///< Any other subject, or the registry does not say.
    OtherPart, ///< It is for values but was met in a key, or vice versa.
};
/// The subject may have a context.
SubjectTie tieOf(const QString& subject, const QString& topic, bool ofKey);

inline bool mayBeNumber(const Part& part, const Framing& framing) {
    return part.bytes.size() == 8 && !framing.inHeaders;
}

/// Whether all bytes of the part, which names this schema, can be read with it.
bool fitsSchema(const Part& part, const SchemaPointer& schema);

/// What is known about one ID in the keys, or the values, of one topic.
struct IdEvidence {
    enum class Verdict { Carried, Uncertain, NotCarried };

    SubjectTie tie = SubjectTie::Elsewhere; ///< Of the schema's closest subject.
    qint64 seen = 0;
    qint64 misfits = 0;
    bool hasLongFit = false; ///< Bytes that cannot be a number have fitted the schema.

    QString problem = {}; ///< Why the subjects or a sample of the topic could not be read.

    void add(bool fits, bool isNumberSized);
    [[nodiscard]] Verdict verdict() const;
};

} // namespace models::serdes
