#include "models/registry/subject_list.h"

#include "models/registry/text.h"

namespace models::registry {
namespace {

/// Returns nothing if the subject does not match, and otherwise ListedSubject::match.
std::optional<QString> matchOf(const SubjectFacts& subject, const QStringList& words, const SubjectSearch& search) {
    const QString id = words.size() == 1 ? words.first() : QString();
    if (search.versionsWithId.contains(subject.name) || (subject.id > 0 && id == QString::number(subject.id)))
        return Text::tr("ID %1").arg(id);
    QString match;
    for (const auto& word : words) {
        const auto hasWord = [&word](const QString& text) { return text.contains(word, Qt::CaseInsensitive); };
        if (hasWord(subject.name))
            continue;
        const auto field = std::ranges::find_if(subject.fields, hasWord);
        if (field != subject.fields.end())
            match = *field;
        else if (typeText(subject.type).compare(word, Qt::CaseInsensitive) != 0)
            return std::nullopt;
    }
    return match;
}

} // namespace

QList<ListedSubject> listSubjectsByUse(const QList<SubjectFacts>& subjects,
                                       const std::optional<QHash<QString, QSet<QString>>>& topicsBySubject,
                                       const SubjectSearch& search) {
    using Use = ListedSubject::Use;
    QSet<QString> referenced;
    for (const auto& subject : subjects)
        for (const auto& name : subject.referenced)
            referenced.insert(name);
    const auto useOf = [&](const SubjectFacts& subject) {
        if (subject.deleted)
            return Use::Deleted;
        const QSet<QString> topics = topicsBySubject ? topicsBySubject->value(subject.name) : QSet<QString>();
        const auto isTopic = [&topics](const QString& name) { return topics.contains(name); };
        if (referenced.contains(subject.name) && topicOfSubject(subject.name, isTopic).isEmpty())
            return Use::Schemas;
        if (!topicsBySubject)
            return Use::NotKnown;
        return topics.isEmpty() ? Use::NotFound : Use::Topics;
    };
    const QStringList words = search.text.split(u' ', Qt::SkipEmptyParts);
    QList<ListedSubject> listed;
    for (const auto& subject : subjects)
        if (const auto match = matchOf(subject, words, search); match && (!subject.deleted || search.includesDeleted))
            listed.append({subject.name, subject.type, subject.version, subject.id, useOf(subject), *match});
    std::ranges::stable_sort(listed, {}, &ListedSubject::use);
    return listed;
}

} // namespace models::registry
