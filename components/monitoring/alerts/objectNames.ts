/** The objects with a stack's Prometheus rules and dashboards are named after the brokers' StatefulSet. */
export const prometheusRulesName = (brokers: string): string => `${brokers}-rules`;
export const dashboardConfigMapName = (brokers: string, key: string): string => `${brokers}-dashboard-${key}`;
