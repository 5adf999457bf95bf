#include "ui/maintenance/quotas_page.h"

#include "models/changes/batch_change.h"
#include "models/maintenance/alter_quota.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/quotas.h"
#include "ui/maintenance/forms.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"

#include <QHeaderView>

namespace ui::maintenance {

using namespace Qt::StringLiterals;

using namespace models::maintenance;

QuotasPage::QuotasPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"quotas"_s, listQuotas, {}, context, session, changes, parent)
    , m_search(new widgets::SearchField(tr("Filter quotas"), this)) {
    m_add = addChange(u"add"_s, tr("Add quota"), tr("Limit a user, a client ID or an IP address"),
                      shell::Safety::Changes, [this] { askForQuota({}, flow(), this); });
    m_edit = addChange(u"edit"_s, tr("Edit quota"), tr("Change the limits of the selected quota"),
                       shell::Safety::Changes, [this] { askForQuota(selected().value(0), flow(), this); });
    m_remove = addChange(u"remove"_s, tr("Remove quota"), tr("Remove all limits of the selected quotas"),
                         shell::Safety::Changes, [this] { removeSelected(); });
    auto* card = new widgets::Card(this);
    m_table = new widgets::PlainTableView(tr("Quotas"), quotaTable({}),
                                          {{u"entity"_s, 120},
                                           {u"producer_byte_rate"_s, 136},
                                           {u"consumer_byte_rate"_s, 136},
                                           {u"controller_mutation_rate"_s, 140}},
                                          u"entity"_s, card);
    card->fill(m_table);
    cards()->addWidget(card, 1);
    watch(m_table, {m_edit, m_remove});
    connect(m_table, &widgets::TableView::rowActivated, m_edit, &QAction::trigger);
    m_search->hide(); // the header shows it
    m_listState.attach(this, m_table, m_search);
    makeCheck();
}

void QuotasPage::open(const shell::Location& place) {
    PolledPage::open(place);
    m_listState.restore(place);
}

void QuotasPage::makeCheck() {
    auto* card = new widgets::Card(tr("Effective quotas"), tr("for one client, per broker"), this);
    auto* row = new QHBoxLayout;
    const auto field = [&](const QString& name) {
        auto* line = new QLineEdit(card);
        line->setPlaceholderText(name);
        line->setAccessibleName(name);
        row->addWidget(line);
        connect(line, &QLineEdit::textChanged, this, &QuotasPage::check);
        return line;
    };
    m_user = field(tr("User"));
    m_client = field(tr("Client ID"));
    m_address = field(tr("IP address"));
    card->body()->addLayout(row);
    const auto none = effectiveQuotaTable({}, {});
    m_effective = new widgets::PlainTableView(tr("Effective quotas"), none, {{u"kind"_s, 170}, {u"limit"_s, 130}},
                                              u"why"_s, card);
    m_effective->setFixedHeight(
        m_effective->horizontalHeader()->sizeHint().height() +
        m_effective->verticalHeader()->defaultSectionSize() * static_cast<int>(none.rows.size()) + 4);
    card->body()->addWidget(m_effective);
    m_effective->hide();
    cards()->addWidget(card);
    m_checkCard = card;
}

void QuotasPage::check() {
    m_effective->setVisible(!m_user->text().isEmpty() || !m_client->text().isEmpty() || !m_address->text().isEmpty());
    m_effective->setRows(effectiveQuotaTable(
        m_quotas, {quotaUser(m_user->text()), m_client->text().trimmed(), m_address->text().trimmed()}));
}

void QuotasPage::showAnswer(const models::operations::Answer& answer) {
    setContent(std::any_cast<const QList<models::client::Quota>&>(answer.detail));
}

void QuotasPage::setContent(const QList<models::client::Quota>& quotas) {
    if (!hasContent() || quotas != m_quotas) {
        m_quotas = quotas;
        m_table->setRows(quotaTable(quotas));
        m_table->setEmptyText(quotas.isEmpty() ? tr("No quotas are set.") : tr("No quota matches the filter."));
        m_checkCard->setVisible(!quotas.isEmpty());
        check();
    }
    contentArrived();
}

QList<models::client::Quota> QuotasPage::selected() const {
    const auto keys = m_table->selectedKeys();
    const QSet<QString> wanted(keys.begin(), keys.end());
    auto quotas = m_quotas;
    quotas.removeIf([&](const auto& each) { return !wanted.contains(entityKey(each.entity)); });
    return quotas;
}

void QuotasPage::removeSelected() {
    QList<models::operations::Change> all;
    for (const auto& quota : selected()) {
        models::maintenance::AlterQuota change{quota.entity, {}};
        for (const auto& key : quota.limits.keys())
            change.limits.insert(key, std::nullopt);
        all.append(change);
    }
    if (!all.isEmpty())
        flow()->start(models::changes::makeBatch(all));
}

void QuotasPage::updateActions() {
    const auto count = m_table->selectedKeys().size();
    allow(m_add);
    allow(m_edit, count == 1, tr("Select a single quota"));
    allow(m_remove, count > 0, tr("Select a quota first"));
}

shell::PageHeader QuotasPage::header() const {
    shell::PageHeader header{tr("Access")};
    header.tools = m_search;
    header.actions = {m_remove, m_edit, m_add};
    header.quiet = {m_remove};
    if (m_quotas.isEmpty())
        header.quiet.append(m_edit);
    if (hasContent())
        header.primary = m_add;
    return header;
}

} // namespace ui::maintenance
