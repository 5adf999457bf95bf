#include "models/mirrors/mirror_text.h"

#include "models/base/format.h"
#include "models/mirrors/text.h"

namespace models::mirrors {

QString stateText(const MirrorFlow& flow) {
    switch (flow.state) {
    case MirrorFlow::State::Copying:
        return Text::tr("copying");
    case MirrorFlow::State::Behind:
        return Text::tr("behind");
    case MirrorFlow::State::Silent:
        return Text::tr("silent");
    case MirrorFlow::State::Unknown:
        break;
    }
    return Text::tr("unknown");
}

QString stateExplanation(const MirrorFlow& flow) {
    switch (flow.state) {
    case MirrorFlow::State::Copying:
        return {};
    case MirrorFlow::State::Behind:
        return Text::tr("MirrorMaker is running, but the newest heartbeat from %1 is %2 old. Either the copying is "
                        "behind, or %1 is down.")
            .arg(flow.source, format::duration(flow.delayMs.value));
    case MirrorFlow::State::Silent:
        return Text::tr("No heartbeat has arrived from %1 since %2. Either MirrorMaker or %1 is down.")
            .arg(flow.source, format::dayAndClock(flow.lastHeartbeatMs));
    case MirrorFlow::State::Unknown:
        break;
    }
    return Text::tr("The delay of %1 is unknown because %2.").arg(flowTitle(flow), flow.delayMs.certainty.reason);
}

QString flowTitle(const MirrorFlow& flow) {
    const auto named = [](const QString& alias) { return alias.isEmpty() ? Text::tr("this cluster") : alias; };
    return QStringLiteral("%1 \u2192 %2").arg(named(flow.source), named(flow.target));
}

} // namespace models::mirrors
