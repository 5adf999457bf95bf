#include "models/operations/harm.h"

#include "models/operations/text.h"

#include <algorithm>
#include <array>

namespace models::operations {
namespace {

using namespace Qt::StringLiterals;

struct HarmWords {
    HarmKind kind;
    const char* name;
    const char* consent;
};

constexpr std::array kHarmWords{
    HarmWords{HarmKind::Expiry, "expiry", QT_TRANSLATE_NOOP("Operations", "Let retention delete these messages")},
    HarmWords{HarmKind::DataLoss, "data-loss", QT_TRANSLATE_NOOP("Operations", "Allow this loss of data")},
    HarmWords{HarmKind::Skipping, "skipping", QT_TRANSLATE_NOOP("Operations", "Allow messages to be skipped")},
    HarmWords{HarmKind::Duplicates, "duplicates", QT_TRANSLATE_NOOP("Operations", "Allow duplicates")},
    HarmWords{HarmKind::Overwriting, "overwriting", QT_TRANSLATE_NOOP("Operations", "Allow values to be overwritten")},
    HarmWords{HarmKind::Masked, "masked", QT_TRANSLATE_NOOP("Operations", "Allow masked messages")},
    HarmWords{HarmKind::Leak, "leak", QT_TRANSLATE_NOOP("Operations", "Allow this data to be exposed")},
    HarmWords{HarmKind::Unreadable, "unreadable", QT_TRANSLATE_NOOP("Operations", "Allow unreadable messages")},
    HarmWords{HarmKind::WrongPartition, "wrong-partition",
              QT_TRANSLATE_NOOP("Operations", "Allow keys to change their partition")},
    HarmWords{HarmKind::Lockout, "lockout", QT_TRANSLATE_NOOP("Operations", "Allow this loss of access")},
    HarmWords{HarmKind::FullDisk, "full-disk", QT_TRANSLATE_NOOP("Operations", "Allow the disk to fill up")},
};

const HarmWords& wordsOf(HarmKind kind) {
    return *std::ranges::find(kHarmWords, kind, &HarmWords::kind);
}

} // namespace

QList<HarmKind> allHarmKinds() {
    QList<HarmKind> kinds;
    for (const auto& words : kHarmWords)
        kinds.append(words.kind);
    return kinds;
}

QString nameOf(HarmKind kind) {
    return QString::fromLatin1(wordsOf(kind).name);
}

std::optional<HarmKind> harmNamed(const QString& name) {
    for (const auto& words : kHarmWords)
        if (name == QLatin1String(words.name))
            return words.kind;
    return std::nullopt;
}

QString consentText(HarmKind kind) {
    return Text::tr(wordsOf(kind).consent);
}

QList<HarmKind> kindsOf(const QList<Harm>& harms) {
    QList<HarmKind> kinds;
    for (const auto& harm : harms)
        if (!kinds.contains(harm.kind))
            kinds.append(harm.kind);
    return kinds;
}

QStringList textsOf(const QList<Harm>& harms) {
    QStringList texts;
    for (const auto& harm : harms)
        texts.append(harm.text);
    return texts;
}

Plan withHarmsAllowed(Plan plan) {
    plan.allowed = kindsOf(plan.harms);
    return plan;
}

Result<void> checkAllowed(const QList<Harm>& harms, const QList<HarmKind>& allowed) {
    QList<Harm> refused = harms;
    refused.removeIf([&allowed](const Harm& harm) { return allowed.contains(harm.kind); });
    if (refused.isEmpty())
        return {};
    QStringList sentences = textsOf(refused);
    QStringList options;
    for (const auto kind : kindsOf(refused))
        options.append(u"--allow "_s + nameOf(kind));
    sentences.append(Text::tr("Samsa does this only if you allow it (%1).").arg(options.join(u' ')));
    return fail(ErrorCode::Refused, {}, sentences.join(u' '));
}

} // namespace models::operations
