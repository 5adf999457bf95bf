#include "ui/lab/checkup_page.h"

#include "ui/lab/engine_table_model.h"
#include "ui/lab/wording.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/table_view.h"

#include <QMenu>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Finding;

CheckupPage::CheckupPage(const QString& kind, shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(kind, {Part::Checkup, Part::Clients}, context, std::move(tools), parent)
    , m_model(new EngineTableModel({{u"level"_s, tr("Result")},
                                    {u"title"_s, tr("Finding")},
                                    {u"client"_s, tr("Client")},
                                    {.id = u"rule"_s, .title = tr("Rule"), .shownAtFirst = false}},
                                   this))
    , m_evidenceModel(new EngineTableModel(
          {{u"time"_s, tr("Time")}, {u"text"_s, tr("What the brokers saw")}, {u"place"_s, tr("Messages")}}, this)) {
    const auto showMessages = [this] {
        if (const auto place = chosenMessages(); !place.topic.isEmpty())
            this->context().go(messagesAt(location().cluster, place));
    };
    m_messages = addCommand({.id = u"messages"_s, .text = tr("Show the messages"), .run = showMessages});
    m_traffic = addCommand({.id = u"traffic"_s, .text = tr("Show the client's traffic"), .run = [this] {
                                if (const auto* finding = chosen())
                                    this->context().go(
                                        placeOf(u"traffic"_s, placeNameOf(finding->client, finding->clientName)));
                            }});
    if (kind != u"checkup")
        m_allClients = addAllClientsCommand();
    const auto addWords = [](widgets::Card* card, const QList<SpanLabel*>& labels, int bottom) {
        auto* words = new QVBoxLayout;
        words->setContentsMargins(12, 0, 12, bottom);
        words->setSpacing(3);
        for (auto* label : labels)
            words->addWidget(label);
        card->body()->addLayout(words);
    };

    m_list = makePanel(tr("Check-up"), content());
    m_gaps = new SpanLabel(m_list);
    addWords(m_list, {m_gaps}, 0);
    m_table = new widgets::TableView(m_list);
    m_table->setAccessibleName(tr("Check-up"));
    m_table->setSource(m_model);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setInitialWidths({{u"level"_s, 110}, {u"client"_s, 160}, {u"rule"_s, 170}}, u"title"_s);
    m_table->setCellStyle([this](const QModelIndex& index) -> widgets::CellStyle {
        const auto level = static_cast<Finding::Level>(*m_model->rowAt(index.row()).cells.first().number);
        if (index.column() == 0)
            return {.pill = Wording::toneOf(level)};
        return index.column() == 3 ? widgets::CellStyle{theme::Ink::Secondary, theme::Face::Mono}
                                   : widgets::CellStyle{};
    });
    widgets::doubtColumn(m_table, 0, tr("Brokers see what was delivered, not what was processed."));
    m_list->body()->addWidget(m_table, 1);

    m_details = makePanel(tr("Evidence"), content());
    m_trafficButton = smallButton(m_traffic, theme::ButtonKind::Quiet, m_details);
    m_messagesButton = smallButton(m_messages, theme::ButtonKind::Normal, m_details);
    m_details->head()->addWidget(m_trafficButton);
    m_details->head()->addWidget(m_messagesButton);
    m_title = new SpanLabel(m_details);
    m_detail = new SpanLabel(m_details);
    m_fix = new SpanLabel(m_details);
    addWords(m_details, {m_title, m_detail, m_fix}, theme::kGap);
    m_evidence = new widgets::TableView(m_details);
    m_evidence->setAccessibleName(tr("Evidence"));
    m_evidence->setSource(m_evidenceModel);
    m_evidence->setInitialWidths({{u"time"_s, 116}, {u"place"_s, 220}}, u"text"_s);
    m_evidence->setCellStyle([](const QModelIndex& index) {
        return index.column() == 1 ? widgets::CellStyle{}
                                   : widgets::CellStyle{theme::Ink::Secondary, theme::Face::Mono};
    });
    m_details->body()->addWidget(m_evidence, 1);
    m_details->body()->addStretch(0);

    auto* page = widgets::pageLayout(content());
    for (auto* card : {m_list, m_details}) {
        card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        page->addWidget(card, 1);
    }
    for (auto* table : {m_table, m_evidence}) {
        table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        table->setRowMenu([this](QMenu* menu, const QString&) { menu->addActions({m_messages, m_traffic}); });
        connect(table, &widgets::TableView::rowActivated, this, showMessages);
    }
    widgets::openRowsByClick(m_evidence);
    m_listState.attach(this, m_table);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &CheckupPage::showFinding);
    connect(m_evidence, &widgets::TableView::currentKeyChanged, this, &CheckupPage::allowLinks);
}

void CheckupPage::open(const shell::Location& place) {
    LabPage::open(place);
    m_listState.restore(place);
}

QWidget* CheckupPage::firstFocus() {
    return m_table->isVisible() ? m_table : nullptr;
}

void CheckupPage::showContent() {
    const auto& checkup = known().checkup;
    m_findings = checkup.findings;
    m_findings.removeIf([this](const Finding& finding) { return !isAbout(finding.client, finding.clientName); });
    QList<models::PlainRow> rows;
    for (const auto& finding : std::as_const(m_findings))
        rows.append({finding.key,
                     {{Wording::nameOf(finding.level), static_cast<int>(finding.level)},
                      engineCell(finding.title, finding.englishTitle),
                      {finding.clientName},
                      {finding.rule}}});
    m_model->setRows(rows);
    const QString since = models::format::clock(checkup.sinceMs, false);
    m_table->setEmptyText(checkup.findings.isEmpty() ? tr("No client has been checked yet.")
                                                     : tr("Nothing found since %1.").arg(since));
    m_list->setNote(Wording::summaryOf(m_findings));
    m_gaps->setText(Wording::gapsOf(checkup), theme::Ink::Warn);
    if (!m_table->currentIndex().isValid() && !rows.isEmpty()) {
        const QString wanted = LabPage::location().view.value(u"selected"_s);
        m_table->selectKey(m_model->rowOfKey(wanted) >= 0 ? wanted : rows.first().key);
    }
    showFinding();
}

const Finding* CheckupPage::chosen() const {
    const auto found = std::ranges::find(m_findings, m_table->currentKey(), &Finding::key);
    return found == m_findings.end() ? nullptr : &*found;
}

void CheckupPage::showFinding() {
    const Finding finding = chosen() != nullptr ? *chosen() : Finding();
    m_details->setVisible(!finding.key.isEmpty());
    m_title->setSpans(
        {{tr("%1: ").arg(Wording::nameOf(finding.level)), theme::Face::Strong, inkOf(Wording::toneOf(finding.level))},
         {finding.title, theme::Face::Medium}});
    m_detail->setSpans({{finding.detail, theme::Face::Text, theme::Ink::Secondary}});
    m_fix->setSpans(withSettings(finding.fix, theme::Face::Text, theme::Ink::Primary));
    QList<models::PlainRow> rows;
    for (const auto& evidence : finding.evidence) {
        const auto& place = evidence.place;
        QString where =
            place.partition >= 0 ? u"%1:%2"_s.arg(place.topic, QString::number(place.partition)) : place.topic;
        for (qsizetype i = 0; i < place.offsets.size(); ++i)
            where += (i == 0 ? u" @ "_s : u", "_s) + QString::number(place.offsets[i]);
        const QString time = evidence.atMs > 0 ? models::format::clock(evidence.atMs) : QString();
        rows.append(
            {QString::number(rows.size()),
             {{time, static_cast<double>(evidence.atMs)}, engineCell(evidence.text, evidence.englishText), {where}}});
    }
    m_evidenceModel->setRows(rows);
    m_evidence->setVisible(!rows.isEmpty());
    allowLinks();
}

models::lab::MessagePlace CheckupPage::chosenMessages() const {
    const auto evidence = chosen() != nullptr ? chosen()->evidence : QList<Finding::Evidence>();
    if (!m_evidence->selectedKeys().isEmpty())
        return evidence.value(m_evidence->currentKey().toInt()).place;
    // Evidence from before a rewind has lost its offsets.
    auto first =
        std::ranges::find_if(evidence, [](const Finding::Evidence& one) { return !one.place.offsets.isEmpty(); });
    if (first == evidence.end())
        first = std::ranges::find_if(evidence, [](const Finding::Evidence& one) { return !one.place.topic.isEmpty(); });
    return first == evidence.end() ? models::lab::MessagePlace() : first->place;
}

void CheckupPage::allowLinks() {
    m_messages->setRefusal(refusalUnless(!chosenMessages().topic.isEmpty(), tr("This evidence names no messages")));
    m_traffic->setRefusal(
        refusalUnless(chosen() != nullptr && !chosen()->client.isEmpty(), tr("This finding names no client")));
    m_messagesButton->setVisible(m_messages->isEnabled());
    m_trafficButton->setVisible(m_traffic->isEnabled());
}

shell::PageHeader CheckupPage::header() const {
    if (m_allClients == nullptr)
        return {tr("Lab")};
    auto header = clientHeader();
    header.actions = {m_allClients};
    return header;
}

QStringList CheckupPage::status() const {
    if (lab().arrivedMs(Part::Checkup) == 0)
        return LabPage::status();
    return {tr("Watching clients since %1").arg(models::format::clock(known().checkup.sinceMs, false))};
}

} // namespace ui::lab
