/** Provides helpers for lists. */

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, value) => total + value, 0);
