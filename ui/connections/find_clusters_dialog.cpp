#include "ui/connections/find_clusters_dialog.h"

#include "ui/connections/form_parts.h"
#include "ui/connections/provider_source.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QApplication>
#include <QListWidget>

namespace ui::connections {

using namespace Qt::StringLiterals;

namespace {

/// The first few of them, so that an account with many unreadable projects leaves room for the list.
QString gapsText(const QStringList& gaps) {
    constexpr qsizetype kShown = 2;
    QStringList lines = gaps.mid(0, kShown);
    if (gaps.size() > kShown)
        lines.append(
            FindClustersDialog::tr("%n more could not be read.", nullptr, static_cast<int>(gaps.size() - kShown)));
    return lines.join(u' ');
}

} // namespace

FindClustersDialog::FindClustersDialog(models::secrets::SecretService* secrets, QWidget* parent,
                                       const KubernetesCalls& calls)
    : Dialog(tr("Find clusters"), tr("Choose where your cluster runs. Samsa fills in its connection."), parent)
    , m_secrets(secrets)
    , m_calls(calls) {
    setBodyMargins(false);
    m_searchAgain = widgets::localAction(this, tr("Search again"), [this] { search(); });
    m_changeSearch = widgets::localAction(this, tr("Sign in again"), [this] { goBack(); });
    m_stop = widgets::localAction(this, tr("Stop"), [this] { goBack(); });

    m_places = new QListWidget(this);
    m_places->setAccessibleName(tr("Where the cluster runs"));
    m_places->setFrameShape(QFrame::NoFrame);
    m_places->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_places->addItem(u"Kubernetes"_s);
    for (const auto& provider : models::discovery::providerForms())
        m_places->addItem(provider.name);
    const int lineHeight = fontMetrics().height();
    for (int row = 0; row < m_places->count(); ++row)
        m_places->item(row)->setSizeHint({0, 2 * lineHeight});
    m_places->setFixedWidth(10 * lineHeight);

    auto* left = new QVBoxLayout;
    left->setContentsMargins(14, 12, 10, 12);
    left->addWidget(m_places);
    auto* divider = makeDivider(this);
    divider->setMaximumWidth(1);
    auto* right = new QVBoxLayout;
    right->setContentsMargins(22, 16, 22, 16);
    right->setSpacing(10);
    m_heading = (new widgets::PlainLabel({}, this, theme::Face::Strong))->shrinkable();
    right->addWidget(m_heading);
    m_forms = new QVBoxLayout;
    m_forms->addWidget(makeListPage());
    right->addLayout(m_forms, 1);
    m_problem = makeNote(this, theme::Ink::Bad);
    right->addWidget(m_problem);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(0);
    columns->addLayout(left);
    columns->addWidget(divider);
    columns->addLayout(right, 1);
    body()->addLayout(columns, 1);
    setPanelSize({940, 640});

    m_back = addChoice(tr("Back"), theme::ButtonKind::Quiet, [this] { goBack(); });
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_proceed = addChoice(tr("Find clusters"), theme::ButtonKind::Primary, [this] { proceed(); });
    connect(m_places, &QListWidget::currentRowChanged, this, &FindClustersDialog::showSource);
    connect(this, &Dialog::closed, this, [this] { m_source->cancel(); });
    m_places->setCurrentRow(0);
}

/// The views report a lost selection while they are destroyed, which is after this object's members.
FindClustersDialog::~FindClustersDialog() {
    for (const auto* child : findChildren<QObject*>())
        child->disconnect(this);
}

QWidget* FindClustersDialog::makeListPage() {
    auto* content = new QWidget(this);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    m_filter = new widgets::SearchField(tr("Filter clusters"), content, {});
    auto* top = new QHBoxLayout;
    top->addWidget(m_filter, 1);
    top->addWidget(new widgets::Button(m_searchAgain, theme::ButtonKind::Normal, content));
    column->addLayout(top);
    m_gaps = makeNote(content, theme::Ink::Warn);
    column->addWidget(m_gaps);
    m_tableSlot = new QVBoxLayout;
    column->addLayout(m_tableSlot, 1);
    m_choiceSlot = new QVBoxLayout;
    column->addLayout(m_choiceSlot);
    connect(m_filter, &widgets::SearchField::searched, this, [this](const QString& text) {
        if (m_table != nullptr)
            m_table->setFilterText(text);
    });
    connect(m_filter, &widgets::SearchField::leftDown, this, [this] {
        m_table->setFilterText(m_filter->text());
        m_table->setFocus(Qt::TabFocusReason);
        if (m_table->currentKey().isEmpty())
            m_table->setCurrentIndex(m_table->model()->index(0, 0));
    });
    m_list = new widgets::StateStack(content, this);
    m_list->state()->asSecond();
    return m_list;
}

ClusterSource* FindClustersDialog::makeSource(int index) {
    ClusterSource* source = nullptr;
    if (index == 0)
        source = new KubernetesSource(m_calls, this);
    else
        source = new ProviderSource(models::discovery::providerForms().at(index - 1).provider, m_secrets, this);
    m_forms->addWidget(source->searchForm());
    m_choiceSlot->addWidget(source->choiceForm());
    connect(source, &ClusterSource::changed, this, &FindClustersDialog::refresh);
    connect(source, &ClusterSource::listed, this, &FindClustersDialog::showListing);
    connect(source, &ClusterSource::connectionMade, this, &FindClustersDialog::takeConnection);
    connect(source, &ClusterSource::warned, this, [this](const QString& text) { showNote(m_problem, text); });
    return source;
}

void FindClustersDialog::showSource(int index) {
    if (index < 0)
        return;
    if (m_source != nullptr)
        m_source->cancel();
    if (!m_sources.contains(index))
        m_sources.insert(index, makeSource(index));
    m_source = m_sources.value(index);
    showForm();
}

void FindClustersDialog::showForm() {
    m_step = Step::Form;
    m_heading->setText(m_places->currentItem()->text());
    showNote(m_problem, {});
    refresh();
}

void FindClustersDialog::search() {
    if (!m_source->search())
        return;
    m_step = Step::Searching;
    m_selectedKey.clear();
    m_heading->setText(tr("Clusters in %1").arg(m_source->placeText()));
    showNote(m_problem, {});
    // The focus waits here, where no key changes the source.
    if (isAncestorOf(QApplication::focusWidget()))
        setFocus(Qt::OtherFocusReason);
    m_list->state()->showLoading(tr("Looking for clusters"), m_stop);
    m_list->showState();
    refresh();
}

void FindClustersDialog::showListing(const models::Result<ClusterListing>& listing) {
    m_step = Step::List;
    auto* state = m_list->state();
    if (!listing) {
        const auto code = listing.error().code;
        const bool isRefused = m_places->currentRow() > 0 && (code == models::ErrorCode::AuthenticationFailed ||
                                                              code == models::ErrorCode::NotAuthorized);
        state->showFailed(isRefused ? tr("The sign-in was refused") : tr("Could not list the clusters"),
                          sentenceOf(listing.error()), {}, isRefused ? m_changeSearch : m_searchAgain);
    } else if (listing->table.rows.isEmpty() && !listing->gaps.isEmpty()) {
        state->showEmpty(tr("No clusters in the part that could be read"), gapsText(listing->gaps), m_searchAgain,
                         u"warning"_s);
    } else if (listing->table.rows.isEmpty()) {
        state->showEmpty(tr("No Kafka clusters found"), listing->emptyText, m_searchAgain, u"cluster"_s);
    } else {
        showNote(m_gaps, listing->gaps.isEmpty() ? QString()
                                                 : tr("This list may be incomplete. %1").arg(gapsText(listing->gaps)));
        m_gaps->setToolTip(
            listing->gaps.size() > 2
                ? u"<p>%1</p>"_s.arg(listing->gaps.mid(0, 30).join(u'\n').toHtmlEscaped().replace(u'\n', u"<br>"_s))
                : QString());
        makeTable(*listing);
        m_list->showContent();
        if (hasFocus())
            m_filter->setFocus(Qt::OtherFocusReason);
        followSelection();
    }
    refresh();
}

void FindClustersDialog::makeTable(const ClusterListing& listing) {
    if (m_table != nullptr)
        m_table->disconnect(this);
    m_table = nullptr;
    if (const std::unique_ptr<QLayoutItem> old(m_tableSlot->takeAt(0)); old)
        delete old->widget();
    m_filter->clear();
    auto* card = new widgets::Card(m_filter->parentWidget());
    m_table = new widgets::PlainTableView(tr("Clusters"), listing.table, listing.widths, u"name"_s, card);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEmptyText(tr("No cluster matches the filter."));
    m_table->setMinimumHeight(7 * fontMetrics().height());
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    card->fill(m_table);
    m_tableSlot->addWidget(card);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &FindClustersDialog::followSelection);
    connect(m_table, &widgets::TableView::shownCountChanged, this, &FindClustersDialog::followSelection);
    connect(m_table, &widgets::TableView::rowActivated, m_proceed, &QAction::trigger);
}

/// Selecting a provider's cluster reads its logins, so Samsa selects one by itself only if no other is shown.
void FindClustersDialog::followSelection() {
    if (m_step == Step::Form || !m_list->showsContent())
        return;
    if (m_table->currentKey().isEmpty() && m_table->shownCount() == 1)
        m_table->setCurrentIndex(m_table->model()->index(0, 0));
    const QString key = m_table->currentKey();
    if (std::exchange(m_selectedKey, key) == key)
        return;
    m_step = Step::List;
    showNote(m_problem, {});
    m_source->select(key.isEmpty() ? -1 : key.toInt());
}

void FindClustersDialog::proceed() {
    if (m_step == Step::Form) {
        search();
        return;
    }
    m_step = Step::Connecting;
    showNote(m_problem, {});
    setFocus(Qt::OtherFocusReason);
    m_source->makeConnection();
    refresh();
}

void FindClustersDialog::goBack() {
    m_source->cancel();
    if (m_step == Step::Connecting) {
        m_step = Step::List;
        refresh();
        m_table->setFocus(Qt::OtherFocusReason);
        return;
    }
    showForm();
    m_places->setFocus(Qt::OtherFocusReason);
}

void FindClustersDialog::takeConnection(const models::Result<models::discovery::FoundConnection>& connection) {
    if (connection) {
        dismiss();
        emit found(*connection);
        return;
    }
    m_step = Step::List;
    showNote(m_problem, sentenceOf(connection.error()));
    refresh();
    m_table->setFocus(Qt::OtherFocusReason);
}

void FindClustersDialog::refresh() {
    const bool hasList = m_step != Step::Form && m_step != Step::Searching && m_list->showsContent();
    for (const auto* source : std::as_const(m_sources)) {
        source->searchForm()->setVisible(source == m_source && m_step == Step::Form);
        source->choiceForm()->setVisible(source == m_source && hasList && !m_selectedKey.isEmpty());
        source->choiceForm()->setEnabled(m_step != Step::Connecting);
    }
    m_list->setVisible(m_step != Step::Form);
    m_back->setVisible(m_step != Step::Form);
    m_back->setText(m_step == Step::Connecting ? tr("Stop") : tr("Back"));
    m_proceed->setText(m_step == Step::Form ? tr("Find clusters") : tr("Continue"));
    m_proceed->setEnabled(m_step == Step::Form ? m_source->canSearch()
                                               : m_step == Step::List && hasList && m_source->canConnect());
    setFooterText(m_step == Step::Connecting ? tr("Reading the cluster's addresses, certificates and login…")
                  : !hasList                 ? QString()
                  : m_selectedKey.isEmpty()  ? tr("Select a cluster.")
                  : m_source->canConnect()   ? tr("Next, you can test the connection and save it.")
                                             : QString());
    orderFocusByLayout(body());
}

} // namespace ui::connections
