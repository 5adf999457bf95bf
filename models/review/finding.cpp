#include "models/review/finding.h"

#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

QString nameOf(Area area) {
    switch (area) {
    case Area::Availability:
        return u"availability"_s;
    case Area::Disks:
        return u"disks"_s;
    case Area::Access:
        return u"access"_s;
    case Area::Consumers:
        return u"consumers"_s;
    case Area::Waste:
        return u"waste"_s;
    }
    return {};
}

QString nameOf(Severity severity) {
    switch (severity) {
    case Severity::Minor:
        return u"minor"_s;
    case Severity::Moderate:
        return u"moderate"_s;
    case Severity::Severe:
        return u"severe"_s;
    }
    return {};
}

QString titleOf(Area area) {
    switch (area) {
    case Area::Availability:
        return Text::tr("Availability");
    case Area::Disks:
        return Text::tr("Disks");
    case Area::Access:
        return Text::tr("Access");
    case Area::Consumers:
        return Text::tr("Consumers");
    case Area::Waste:
        return Text::tr("Waste");
    }
    return {};
}

QString titleOf(Severity severity) {
    switch (severity) {
    case Severity::Minor:
        return Text::tr("Minor");
    case Severity::Moderate:
        return Text::tr("Moderate");
    case Severity::Severe:
        return Text::tr("Severe");
    }
    return {};
}

QString brokerSubject(int id) {
    return u"broker %1"_s.arg(id);
}

} // namespace models::review
