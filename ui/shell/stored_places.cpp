#include "ui/shell/stored_places.h"

namespace ui::shell {

using namespace Qt::StringLiterals;

Location migratedPlace(Location place) {
    if (place.kind == u"topics" && !place.name.isEmpty()) {
        place.kind = u"partitions"_s;
        if (place.view.contains(u"partition"_s))
            place.view.insert(u"selected"_s, place.name + u'-' + place.view.take(u"partition"_s));
    } else if (place.kind == u"compaction" && place.name.isEmpty()) {
        return {place.cluster, u"topics"_s, {}, {}};
    } else if (place.kind == u"compaction") {
        place.kind = u"topic-settings"_s;
        place.view.insert(u"compaction"_s, u"1"_s);
    } else if (place.kind == u"consumers") {
        place.kind = u"activity"_s;
    } else if (place.kind == u"access" && place.view.value(u"show"_s) == u"users") {
        place.kind = u"users"_s;
        place.view.remove(u"show"_s);
    } else if (place.kind == u"send" && place.view.contains(u"selection"_s)) {
        place.kind = u"copy"_s;
    }
    return place;
}

} // namespace ui::shell
