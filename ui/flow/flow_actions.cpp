// The commands and menus of Flow.
#include "models/base/task.h"
#include "models/flow/flow_feed.h"
#include "models/session/cluster_session.h"
#include "ui/flow/flow_page.h"
#include "ui/flow/map_painter.h"
#include "ui/flow/map_view.h"
#include "ui/flow/wording.h"
#include "ui/widgets/button.h"
#include "ui/widgets/column_menu.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/picture_file.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QMenu>

namespace ui::flow {

using namespace Qt::StringLiterals;

namespace {

widgets::Button* makeMenuButton(const QString& text, const QList<QAction*>& entries, QWidget* parent) {
    auto* button = new widgets::Button(widgets::localAction(parent, text, [] {}), theme::ButtonKind::Quiet, parent);
    auto* menu = new QMenu(button);
    menu->addActions(entries);
    button->setMenu(menu);
    return button;
}

} // namespace

shell::Action* FlowPage::addCommand(const char* id, const QString& text, const QString& explanation,
                                    const std::function<void()>& run, const QString& key) {
    return context().actions().add({.id = kindOf(m_mode) + u'.' + QLatin1String(id),
                                    .text = text,
                                    .key = QKeySequence(key),
                                    .context = kindOf(m_mode),
                                    .explanation = explanation,
                                    .run = run},
                                   this);
}

void FlowPage::makeActions() {
    addCommand("find", tr("Find in the flow"), {}, [this] {
        m_search->setFocus(Qt::ShortcutFocusReason);
        m_search->selectAll();
    });
    m_open = addCommand("open", tr("Open"), tr("Go to the page of the selection"),
                        [this] { openNode(viewValue("select"), false); });
    m_center = addCommand("center", tr("Show only what is connected"),
                          tr("Show what is upstream and downstream of the selection"),
                          [this] { centerOn(viewValue("select")); });
    m_openGroup = addCommand("group", tr("Open its group"), tr("Go to the consumer group of the selection"), [this] {
        if (const auto* node = selectedNode())
            context().go({m_place.cluster, u"groups"_s, node->group, {}});
    });
    m_copyName = addCommand("copy", tr("Copy name"), {}, [this] {
        if (const auto* node = selectedNode())
            context().copy(node->name, tr("the name"));
    });
    m_internal = addCommand("internal", tr("Show internal topics"), {},
                            [this] { setViewValue("internal", viewValue("internal").isEmpty() ? u"1"_s : QString()); });
    m_internal->setCheckable(true);
    m_clear = addCommand("clear", tr("Show everything"), tr("Remove all filters"),
                         [this] { context().go({m_place.cluster, m_place.kind, {}, {}}); });
    m_refresh = addCommand(
        "again", tr("Refresh"), tr("Read the cluster and its services again"),
        [this] {
            m_session->refresh();
            m_feed->refresh();
        },
        tr("F5"));
    m_newConnector = addCommand("connector", tr("New connector"), {}, [this] {
        context().go({m_place.cluster, u"connectors"_s, {}, {{u"do"_s, u"new"_s}}});
    });
    if (m_mode != Mode::Map)
        return;
    m_export = addCommand(
        "export", tr("Export picture"), tr("Save the map as a PNG file"),
        [this] {
            const QPointer<FlowPage> alive(this);
            const auto file =
                widgets::promptForExportFile(this, tr("Export picture"), u"flow"_s, {{u"PNG"_s, u"png"_s}});
            if (file && alive)
                exportPicture(file->first);
        },
        tr("Ctrl+E"));
    m_zoomActions = {addCommand("fit", tr("Fit the width"), {}, [this] { m_map->setFit(MapView::Fit::Width); }),
                     addCommand("whole", tr("Fit the whole map"), {}, [this] { m_map->setFit(MapView::Fit::Whole); }),
                     addCommand(
                         "actual", tr("Actual size"), {}, [this] { m_map->setZoom(1); }, tr("Ctrl+0")),
                     addCommand(
                         "in", tr("Zoom in"), {}, [this] { m_map->zoomBySteps(1); }, tr("Ctrl++")),
                     addCommand("out", tr("Zoom out"), {}, [this] { m_map->zoomBySteps(-1); }, tr("Ctrl+-"))};
}

QWidget* FlowPage::makeFilterButton() {
    return makeMenuButton(tr("Filter"), {m_center, m_internal, m_clear}, this);
}

QWidget* FlowPage::makeZoomButton() {
    auto* button = makeMenuButton(tr("Fit"), m_zoomActions, this);
    connect(m_map, &MapView::zoomChanged, button, [this, button] {
        button->action()->setText(m_map->fit() == MapView::Fit::None ? models::format::percent(m_map->zoom())
                                                                     : tr("Fit"));
    });
    connect(m_map, &MapView::menuWanted, this, [this](const QPoint& position) {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillMenu(menu);
        menu->popup(position);
    });
    return button;
}

void FlowPage::updateActions() {
    const auto* node = selectedNode();
    const QString needsSelection = node == nullptr ? tr("Select something first.") : QString();
    const auto refuseIf = [&needsSelection](bool refused, const QString& reason) {
        return refused ? reason : needsSelection;
    };
    m_open->setRefusal(
        refuseIf(node != nullptr && placeOf(*node, {}).isEmpty(), tr("An unknown producer has no page.")));
    m_openGroup->setRefusal(
        refuseIf(node != nullptr && node->group.isEmpty(), tr("The selection has no consumer group.")));
    m_center->setRefusal(refuseIf(node != nullptr && node->id == m_place.name,
                                  tr("The map already shows only what is connected to it.")));
    m_copyName->setRefusal(needsSelection);
    m_internal->setChecked(!viewValue("internal").isEmpty());
    m_clear->setRefusal(scope().isFiltered() ? QString() : tr("No filter is set."));
    if (m_export != nullptr)
        m_export->setRefusal(m_stack->showsContent() ? QString() : tr("The map is empty."));
}

void FlowPage::fillMenu(QMenu* menu) {
    if (const auto* node = selectedNode()) {
        menu->addAction(m_open);
        if (m_open->isEnabled())
            menu->addAction(tr("Open in a new tab"), this, [this, id = node->id] { openNode(id, true); });
        if (m_openGroup->isEnabled() && node->kind != models::flow::NodeKind::Group)
            menu->addAction(m_openGroup);
        menu->addActions({m_center, m_copyName});
        menu->addSeparator();
    }
    menu->addActions({m_internal, m_clear});
    if (m_export != nullptr) {
        menu->addSeparator();
        menu->addActions(m_zoomActions.mid(0, 2) << m_export);
    }
}

void FlowPage::openNode(const QString& id, bool inNewTab) {
    const auto* node = shownNode(id);
    const shell::Location place = node != nullptr ? placeOf(*node, m_place.cluster) : shell::Location();
    if (place.isEmpty())
        return;
    if (inNewTab)
        context().goInNewTab(place);
    else
        context().go(place);
}

void FlowPage::exportPicture(const QString& path) {
    QStringList caption{tr("Flow of %1 at %2. Rates are messages per second.")
                            .arg(m_session->name(), models::format::dayAndClock(QDateTime::currentMSecsSinceEpoch()))};
    if (scope().isFiltered())
        caption << tr("The map is filtered.");
    const QImage picture = pictureOf(m_map->scene(), theme::of(this), (caption + notes()).join(u' '));
    models::task::run(
        this, [picture, path] { return widgets::writePicture(path, picture); },
        [this, path](const models::Result<void>& written) {
            if (written)
                context().notify({tr("Saved the map as %1").arg(path), theme::Tone::Good});
            else
                context().notify({tr("Could not save %1: %2").arg(path, written.error().why), theme::Tone::Bad});
        });
}

} // namespace ui::flow
