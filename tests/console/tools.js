// SPDX-License-Identifier: GPL-2.0-or-later
// The packages of package.json, which make installs into the build directory.
import { createRequire } from "node:module";

export const tool = createRequire(`${process.env.VT_BUILD}/npm/`);
