#include "models/serdes/id_evidence.h"

namespace models::serdes {

SubjectTie tieOf(const QString& subject, const QString& topic, bool ofKey) {
    const QString name = subject.startsWith(u":.") ? subject.sliced(subject.indexOf(u':', 1) + 1) : subject;
    const QLatin1String ownEnding(ofKey ? "-key" : "-value");
    if (name.endsWith(ownEnding))
        return name.chopped(ownEnding.size()) == topic ? SubjectTie::Own : SubjectTie::Elsewhere;
    if (name.endsWith(QLatin1String(ofKey ? "-value" : "-key")))
        return SubjectTie::OtherPart;
    return name.startsWith(topic + u'-') ? SubjectTie::ByRecord : SubjectTie::Elsewhere;
}

void IdEvidence::add(bool fitsSchema, bool isNumberSized) {
    ++seen;
    misfits += fitsSchema ? 0 : 1;
    hasLongFit = hasLongFit || (fitsSchema && !isNumberSized);
}

IdEvidence::Verdict IdEvidence::verdict() const {
    if (tie == SubjectTie::Own)
        return Verdict::Carried;
    if (tie == SubjectTie::OtherPart)
        return Verdict::NotCarried;
    // Random bytes fit a schema now and then, and a topic of dead letters has some that are damaged.
    if ((hasLongFit && misfits * 2 <= seen) || (tie == SubjectTie::ByRecord && seen > 0 && misfits == 0))
        return Verdict::Carried;
    return misfits > 0 ? Verdict::NotCarried : Verdict::Uncertain;
}

} // namespace models::serdes
