/** AWS's parts of the world: how ARNs call each, and the domain of its services. Regions begin with the name of theirs. */

interface Partition {
  readonly id: string;
  readonly domain: string;
}

const COMMERCIAL: Partition = { id: "aws", domain: "amazonaws.com" };
const OTHERS: Readonly<Record<string, Partition>> = {
  "cn-": { id: "aws-cn", domain: "amazonaws.com.cn" },
  "us-gov-": { id: "aws-us-gov", domain: "amazonaws.com" },
  "eusc-": { id: "aws-eusc", domain: "amazonaws.eu" },
  "us-iso-": { id: "aws-iso", domain: "c2s.ic.gov" },
  "us-isob-": { id: "aws-iso-b", domain: "sc2s.sgov.gov" },
  "eu-isoe-": { id: "aws-iso-e", domain: "cloud.adc-e.uk" },
  "us-isof-": { id: "aws-iso-f", domain: "csp.hci.ic.gov" },
};

/** Such as `eu-central-1`, `us-gov-west-1` and `eusc-de-east-1`. */
export const AWS_REGION = /^[a-z]{2,}(-[a-z]+)+-\d{1,2}$/;

export function awsPartition(region: string): Partition {
  const found = Object.entries(OTHERS).find(([beginning]) => region.startsWith(beginning));
  return found?.[1] ?? COMMERCIAL;
}
