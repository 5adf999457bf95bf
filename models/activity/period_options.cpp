#include "models/activity/period_options.h"

#include "models/activity/text.h"
#include "models/base/moment.h"

namespace models::activity {

using namespace Qt::StringLiterals;

QList<operations::Parameter> periodParameters() {
    using Parameter = operations::Parameter;
    return {{.name = u"from"_s,
             .help = Text::tr("The start of the period, such as '6 h ago' or 'yesterday 14:00'."),
             .chooser = Parameter::Chooser::Time},
            {.name = u"until"_s,
             .help = Text::tr("The end of the period. By default it is now."),
             .chooser = Parameter::Chooser::Time},
            {.name = u"step"_s,
             .help = Text::tr("The length of a step, such as 10m. By default the period has up to 180 round steps."),
             .chooser = Parameter::Chooser::Duration},
            {.name = u"tiered"_s,
             .type = Parameter::Type::Flag,
             .help = Text::tr("Also read what is only in tiered storage, which is slow and may cost money.")}};
}

Result<past::Period> periodOf(const operations::Arguments& arguments, qint64 defaultSpanMs, qint64 nowMs) {
    constexpr qsizetype kStepsMax = 2000; // Each step costs a request to each leader.
    const auto momentOr = [&](const QString& name, qint64 otherwise) -> Result<qint64> {
        const auto parsed = arguments.has(name) ? parseMoment(arguments.text(name), nowMs) : otherwise;
        return parsed ? parsed : fail(ErrorCode::Invalid, u"--"_s + name, parsed.error().why);
    };
    const qint64 toMs = std::min(nowMs, TRY(momentOr(u"until"_s, nowMs)));
    const qint64 fromMs = std::max<qint64>(0, TRY(momentOr(u"from"_s, toMs - defaultSpanMs)));
    if (fromMs >= toMs)
        return fail(ErrorCode::Invalid, u"--from"_s, Text::tr("the period must begin in the past, and before its end"));
    if (!arguments.has(u"step"_s))
        return past::Period::rounded(fromMs, toMs);

    const auto stepMs = parseDuration(arguments.text(u"step"_s));
    if (!stepMs || *stepMs <= 0)
        return fail(ErrorCode::Invalid, u"--step"_s,
                    stepMs ? Text::tr("a step must be longer than zero") : stepMs.error().why);
    const past::Period period{arguments.has(u"from"_s) ? fromMs : series::roundedDown(fromMs, *stepMs), toMs, *stepMs};
    if (period.steps() > kStepsMax)
        return fail(ErrorCode::Invalid, u"--step"_s,
                    Text::tr("the period would have %1 steps, and at most %2 are allowed; choose a longer step or a "
                             "shorter period")
                        .arg(format::count(period.steps()), format::count(kStepsMax)));
    return period;
}

past::Budget budgetOf(const operations::Arguments& arguments, past::Budget budget) {
    budget.allowsTieredStorage = arguments.flag(u"tiered"_s);
    return budget;
}

QStringList notesOn(const past::Budget& budget) {
    QStringList notes;
    if (budget.hasRunOut)
        notes.append(Text::tr("The oldest part was left unread to spare the cluster. Ask for a shorter period or a "
                              "longer step."));
    if (budget.hasLeftTieredStorage)
        notes.append(Text::tr("What is only in tiered storage was left unread. Add --tiered to read it."));
    return notes;
}

QString nameOf(Knowledge knowledge) {
    switch (knowledge) {
    case Knowledge::Watched:
        return u"watched"_s;
    case Knowledge::Reconstructed:
        return u"reconstructed"_s;
    case Knowledge::Unknown:
        break;
    }
    return u"unknown"_s;
}

QStringList doubtNotes(const QString& name, const QList<series::Doubt>& doubts) {
    QList<series::Doubt> spans;
    for (const series::Doubt& doubt : doubts) {
        const auto same = std::ranges::find_if(
            spans, [&](const auto& each) { return each.reason == doubt.reason && each.isUnknown == doubt.isUnknown; });
        if (same == spans.end())
            spans.append(doubt);
        else
            same->toMs = doubt.toMs;
    }
    QStringList notes;
    for (const series::Doubt& doubt : std::as_const(spans))
        notes.append((doubt.isUnknown ? Text::tr("%1 is unknown in steps between %2 and %3, because %4.")
                                      : Text::tr("%1 is approximate in steps between %2 and %3, because %4."))
                         .arg(name, format::dayAndClock(doubt.fromMs), format::dayAndClock(doubt.toMs), doubt.reason));
    return notes;
}

} // namespace models::activity
