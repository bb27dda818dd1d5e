// The sizes of dots, in the units of ../sizes.js.

export const DOTS = {
  minPitch: 17,
  maxDiameter: 38,
  maxGridDiameter: 18,
  nameWidth: 36,
  legendHeight: 26,
  legendGap: 16,
};
