#include "ui/review/page_specs.h"

#include "models/base/format.h"
#include "models/review/reviewer.h"
#include "ui/review/review_page.h"

namespace ui::review {

using namespace Qt::StringLiterals;
using models::review::Reviewer;
using models::session::ClusterSession;
using models::workbench::Services;

namespace {

Reviewer* reviewerOf(Services& services, ClusterSession* session) {
    auto* reviewer = Reviewer::of(session);
    if (reviewer == nullptr) {
        reviewer = new Reviewer(session, services.changes(session->key()), services.database);
        QObject::connect(reviewer, &Reviewer::reviewed, &services, &Services::clustersChanged);
    }
    return reviewer;
}

/// The window asks for it only while it shows the sub-tab, so the review is kept current for that time.
QString openCountOf(Services& services, const QString& cluster) {
    auto* session = services.session(cluster);
    if (session == nullptr)
        return {};
    auto* reviewer = reviewerOf(services, session);
    QMetaObject::invokeMethod(reviewer, &Reviewer::poll, Qt::QueuedConnection);
    const int open = reviewer->last() ? reviewer->summary().value_or(models::review::Summary()).open() : 0;
    return open > 0 ? models::format::count(open) : QString();
}

} // namespace

QList<shell::PageSpec> pageSpecs(Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new ReviewPage(context, session, services.changes(session->key()), reviewerOf(services, session),
                              parent);
    };
    const auto count = [&services](const QString& cluster, const QString&) { return openCountOf(services, cluster); };
    return {{.kind = u"review"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .icon = u"overview"_s,
             .subTab = {u"overview"_s, ReviewPage::tr("Review"), 1, count},
             .keywords = u"risks findings advice recommendations checks report"_s}};
}

void reviewOnConnecting(Services& services, QObject* owner) {
    const auto follow = [&services](ClusterSession* session) { reviewerOf(services, session); };
    QObject::connect(&services, &Services::sessionCreated, owner, follow);
    std::ranges::for_each(services.sessions(), follow);
}

} // namespace ui::review
