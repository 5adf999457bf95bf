#include "ui/connections/service_fields.h"

#include "ui/connections/form_parts.h"
#include "ui/connections/pem_field.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"

#include <QFormLayout>

namespace ui::connections {

using namespace models::connections;
using namespace Qt::StringLiterals;

ServiceFields::ServiceFields(QFormLayout* layout, bool folded, QWidget* parent)
    : QObject(parent)
    , m_layout(layout)
    , m_parent(parent)
    , m_folded(folded) {
    m_unfoldButton =
        makeSmallButton(parent, tr("Add a schema registry or other service"), theme::ButtonKind::Quiet, [this] {
            m_folded = false;
            emit changed();
            m_rows.first().url->setFocus();
        });
    layout->addRow(m_unfoldButton);
    m_rows.append(insertRows(layout->rowCount(), tr("Schema registry"), tr("Registry"), Extra::None));
    m_rows.last().url->setToolTip(
        tr("Decodes Avro and Protobuf messages. Empty: none, or schema files for each topic."));
    const auto add = [this] {
        m_folded = false;
        addConnectCluster();
        const Rows& added = m_rows.at(connectCount());
        added.name->setText(u"connect-%1"_s.arg(connectCount()));
        added.url->setFocus();
    };
    m_addButton = (new widgets::Button(widgets::localAction(this, tr("Add a Connect cluster"), add),
                                       theme::ButtonKind::Quiet, parent))
                      ->small();
    m_addButton->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    layout->addRow(QString(), m_addButton);
    m_rows.append(insertRows(layout->rowCount(), tr("ksqlDB"), tr("ksqlDB"), Extra::None));
    m_rows.append(insertRows(layout->rowCount(), tr("Prometheus"), tr("Metrics"), Extra::Selector));
    m_rows.last().url->setToolTip(tr("Adds the brokers' own metrics, and their history, to the charts."));
    addConnectCluster();
}

ServiceFields::Rows ServiceFields::insertRows(int row, const QString& title, const QString& word, Extra extra) {
    const auto line = [this, &row](const QString& label, const QString& hint) {
        auto* made = new QLineEdit(m_parent);
        made->setAccessibleName(label);
        made->setPlaceholderText(hint);
        widgets::setMono(made);
        m_layout->insertRow(row++, label, made);
        connect(made, &QLineEdit::textChanged, this, &ServiceFields::changed);
        return made;
    };
    Rows rows;
    rows.url = line(title, u"https://…"_s);
    if (extra == Extra::Name)
        rows.name = line(tr("%1 name").arg(word), kDefaultConnectName);
    if (extra == Extra::Selector) {
        rows.selector = line(tr("Label selector"), u"namespace=\"kafka\""_s);
        rows.selector->setToolTip(tr("Picks this cluster where Prometheus holds several."));
    }
    rows.user = line(tr("%1 user").arg(word), tr("Empty: no login"));
    rows.password = line(tr("%1 password").arg(word), {});
    rows.password->setEchoMode(QLineEdit::Password);
    rows.authority = new PemField(tr("%1 CA").arg(word), m_parent);
    rows.authority->setHint(tr("Empty: brokers' CA"));
    m_layout->insertRow(row, tr("%1 CA").arg(word), rows.authority);
    connect(rows.authority, &PemField::changed, this, &ServiceFields::changed);
    return rows;
}

void ServiceFields::addConnectCluster() {
    int row = 0;
    QFormLayout::ItemRole role{};
    m_layout->getWidgetPosition(m_addButton, &row, &role);
    const auto number = connectCount() + 1;
    const Rows rows =
        number == 1 ? insertRows(row, tr("Kafka Connect"), tr("Connect"), Extra::Name)
                    : insertRows(row, tr("Kafka Connect %1").arg(number), tr("Connect %1").arg(number), Extra::Name);
    rows.url->setToolTip(
        tr("The REST address of a worker, or several with commas. For Confluent Cloud, enter "
           "https://api.confluent.cloud/connect/v1/environments/ENVIRONMENT/clusters/CLUSTER and a Cloud API key."));
    m_rows.insert(number, rows);

    // New widgets start at the end of the focus chain.
    QList<QWidget*> order{rows.url, rows.name, rows.user, rows.password};
    for (auto* part : rows.authority->findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if ((part->focusPolicy() & Qt::TabFocus) != 0)
            order.append(part);
    QWidget* previous = m_addButton;
    for (auto* next : order) {
        QWidget::setTabOrder(previous, next);
        previous = next;
    }
    QWidget::setTabOrder(previous, m_addButton);
}

void ServiceFields::fill(const ConnectionForm& form) {
    while (connectCount() < form.connectClusters.size())
        addConnectCluster();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const ServiceForm service = i == 0                   ? form.registry
                                    : i == m_rows.size() - 2 ? form.ksql
                                    : i == m_rows.size() - 1 ? form.prometheus
                                                             : form.connectClusters.value(i - 1);
        Rows& rows = m_rows[i];
        rows.secrets = service.secrets;
        rows.url->setText(service.url);
        if (rows.name != nullptr)
            rows.name->setText(service.name);
        if (rows.selector != nullptr)
            rows.selector->setText(service.selector);
        rows.user->setText(service.user);
        rows.password->setText(service.password);
        rows.authority->setPem(service.authority);
    }
}

void ServiceFields::readInto(ConnectionForm& form) const {
    QList<ServiceForm> services;
    for (const auto& rows : m_rows)
        services.append({rows.url->text(), rows.user->text(), rows.password->text(), rows.authority->pem(),
                         rows.name != nullptr ? rows.name->text() : QString(), rows.secrets,
                         rows.selector != nullptr ? rows.selector->text() : QString()});
    form.registry = services.takeFirst();
    form.prometheus = services.takeLast();
    form.ksql = services.takeLast();
    form.connectClusters = services;
}

QList<ServiceSlot> ServiceFields::currentSlots() const {
    ConnectionForm form;
    readInto(form);
    return serviceSlotsOf(form);
}

void ServiceFields::refresh(const QStringList& keptSecrets, const QString& keptHint) {
    const auto services = currentSlots();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const Rows& rows = m_rows.at(i);
        const ServiceForm& service = services[i].form;
        const bool isGiven = !service.url.trimmed().isEmpty();
        // An address that is being replaced is empty for a moment.
        m_layout->setRowVisible(rows.url, !m_folded || isGiven || rows.url->hasFocus());
        for (auto* line : {rows.name, rows.selector, rows.user, rows.password})
            if (line != nullptr)
                m_layout->setRowVisible(line, isGiven);
        m_layout->setRowVisible(rows.authority,
                                isGiven && (service.url.contains(u"https://") || !service.authority.isEmpty()));
        const bool isKept = keptSecrets.contains(services[i].loginName);
        rows.user->setPlaceholderText(isKept ? keptHint : tr("Empty: no login"));
        rows.password->setPlaceholderText(isKept ? keptHint : QString());
    }
    m_layout->setRowVisible(m_unfoldButton, m_folded);
    m_layout->setRowVisible(m_addButton, !m_rows.at(connectCount()).url->text().trimmed().isEmpty());
}

void ServiceFields::markProblems(const QList<FormProblem>& problems) {
    const auto mark = [&problems](QLineEdit* line, const QString& field) {
        if (line != nullptr)
            widgets::setFieldState(line, std::ranges::count(problems, field, &FormProblem::field) > 0
                                             ? widgets::FieldState::Invalid
                                             : widgets::FieldState::Neutral);
    };
    const auto services = currentSlots();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const Rows& rows = m_rows.at(i);
        const QString& field = services[i].field;
        mark(rows.url, field);
        mark(rows.name, field + u"Name"_s);
        mark(rows.selector, field + u"Selector"_s);
        mark(rows.user, field + u"User"_s);
        mark(rows.authority->line(), field + u"Authority"_s);
    }
}

} // namespace ui::connections
