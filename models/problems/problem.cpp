#include "models/problems/problem.h"

#include "models/problems/kind_details.h"

namespace models::problems {

QString nameOf(Problem::Kind kind) {
    return QString::fromLatin1(specOf(kind).name);
}

std::optional<Problem::Kind> problemKindOf(const QString& name) {
    for (const KindSpec& spec : allKinds()) {
        if (name == QLatin1String(spec.name) || (spec.formerName != nullptr && name == QLatin1String(spec.formerName)))
            return spec.kind;
    }
    return std::nullopt;
}

QString labelOf(const Problem& problem) {
    constexpr KindText kNoCommitsLabel{QT_TRANSLATE_NOOP("Problem", "No commits")};
    if (problem.cause == details::kNoCommits)
        return kNoCommitsLabel.text();
    return specOf(problem.kind).label.text();
}

QString sentenceOf(const Problem& problem) {
    Problem told = problem;
    if (told.isOpen()) // One that looks fine again is told in the past tense.
        told.endMs = told.recoveringSinceMs;
    const KindSpec& spec = specOf(problem.kind);
    if (QString detailed = spec.detailed != nullptr ? spec.detailed(told) : QString(); !detailed.isEmpty())
        return detailed;
    const QString sentence = (told.isOpen() ? spec.present : spec.past).text();
    return spec.subject == Subject::Cluster ? sentence : sentence.arg(problem.subject);
}

} // namespace models::problems
