#pragma once
// A frame as it may leave a broker: without secrets and, unless they were asked for, without the records' contents.

#include "embedded-broker/base/buffer.h"
#include "embedded-broker/base/error.h"
#include "embedded-broker/protocol/frame_walker.h"

#include <map>
#include <nlohmann/json_fwd.hpp>

namespace broker::inspect {

inline constexpr std::size_t kCapturedFrameBytesMax = 4U << 20;
/// The limit of what remains after blanking. Payloads that exceed it are blanked, too.
inline constexpr std::size_t kKeptBytesMax = (1U << 20) + (64U << 10);

struct CapturedFrame {
    std::size_t size = 0; ///< Of the original frame.
    /// The positions and lengths of what was blanked, in rising order.
    std::vector<std::pair<std::size_t, std::size_t>> blanks;
    std::string kept;                          ///< All other bytes.
    std::map<std::string, std::string> topics; ///< The names of the topics that the frame names by ID.
    bool hasPayloads = false;                  ///< Whether it holds records' keys and values.
    std::string problem;                       ///< Why nothing was captured. Empty if the frame was.

    /// The frame with zeros in place of what was blanked.
    [[nodiscard]] std::string restore() const;
    [[nodiscard]] bool isBlank(std::size_t position) const;
};

/// `fields` is the result of walking `frame`. A frame that could not be walked is not captured, because its secrets
/// cannot be found.
CapturedFrame captureFrame(Bytes frame, const Result<protocol::FrameField>& fields, bool payloads);
/// A frame that is larger than kCapturedFrameBytesMax.
CapturedFrame oversizedFrame(std::size_t size);

nlohmann::json toJson(const CapturedFrame& frame);
CapturedFrame capturedFrameFrom(const nlohmann::json& json);

} // namespace broker::inspect
