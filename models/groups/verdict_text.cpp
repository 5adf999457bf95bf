#include "models/groups/verdict_text.h"

#include "models/base/format.h"
#include "models/groups/text.h"

namespace models::groups {

QString specialStatusText(const session::Group& group) {
    if (group.isReplay)
        return Text::tr("replay");
    if (group.readsNothing())
        return Text::tr("no offsets");
    return group.judgement.isPastEnd() ? Text::tr("past the end") : QString();
}

QString lagTimeText(const Figure& timeLag) {
    if (timeLag.value < 0)
        return {};
    // A lower bound that is only the time since Samsa began to watch does not deserve seconds.
    const bool coarse = timeLag.certainty.kind == Certainty::Kind::AtLeast && timeLag.value >= 60'000;
    const qint64 ms = timeLag.value - timeLag.value % (coarse ? 60'000 : 1000);
    return ms < 1000 ? Text::tr("0 s") : format::duration(ms);
}

} // namespace models::groups
