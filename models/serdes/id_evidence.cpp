#include "models/serdes/id_evidence.h"
#include "models/base/failure_names.h"
#include "models/serdes/decoder.h"
#include "models/serdes/json_text.h"

namespace models::serdes {

SubjectTie tieOf(const QString& subject, const QString& topic, bool ofKey) {
    const QString name = subject.startsWith(u":.") ? subject.sliced(subject.indexOf(u':', 1) + 1) : subject;
    const QLatin1String ownEnding(ofKey ? "-key" : "-value");
    if (name.endsWith(ownEnding))
        return name.chopped(ownEnding.size()) == topic                             ? SubjectTie::Own
               : topicsFailingInto(topic).contains(name.chopped(ownEnding.size())) ? SubjectTie::Related
                                                                                   : SubjectTie::Elsewhere;
    if (name.endsWith(QLatin1String(ofKey ? "-value" : "-key")))
        return SubjectTie::OtherPart;
    return name.startsWith(topic + u'-') ? SubjectTie::Related : SubjectTie::Elsewhere;
}

bool fitsSchema(const Part& part, const SchemaPointer& schema) {
    Decoder::Memory memory{framingOf(part).id, {schema}};
    std::string json;
    JsonWriter everything(json); // A walker checks less of what it passes over.
    return Decoder().tell(part, everything, SchemaSource::Wait::No, &memory).schema != nullptr;
}

void IdEvidence::add(bool fits, bool isNumberSized) {
    ++seen;
    misfits += fits ? 0 : 1;
    hasLongFit = hasLongFit || (fits && !isNumberSized);
}

IdEvidence::Verdict IdEvidence::verdict() const {
    if (tie == SubjectTie::Own)
        return Verdict::Carried;
    // Random bytes fit a schema now and then, and a topic of dead letters has some that are damaged.
    if ((hasLongFit && misfits * 2 <= seen) || (tie == SubjectTie::Related && seen > 0 && misfits == 0))
        return Verdict::Carried;
    return misfits > 0 || tie == SubjectTie::OtherPart ? Verdict::NotCarried : Verdict::Uncertain;
}

} // namespace models::serdes
